import Testing

/// The tags of a language for a value, a loop, and a condition with two branches.
struct TemplateSample: CustomTestStringConvertible {
  let testDescription: String
  let value: String
  let loop: (open: String, close: String)
  let condition: (open: String, other: String, close: String)

  /// A correct template.
  var text: String {
    """
    # Written by \(value)
    totem {
      version: 2
      cluster_name: shop-\(value)
      crypto_cipher: \(value)
      crypto_hash: sha256
    \(condition.open)
      token: \(value)
    \(condition.other)
      token: 4000
    \(condition.close)
    }
    nodelist {
    \(loop.open)
      node {
        nodeid: \(value)
        name: \(value)
        ring\(value)_addr: 10.0.0.\(value)
      }
    \(loop.close)
    }
    quorum {
      provider: corosync_votequorum
    \(condition.open)
      two_node: 1
    \(condition.close)
    }

    """
  }
}

extension TemplateSample {
  static let jinja = TemplateSample(
    testDescription: "Jinja", value: #"{{ a["}}"] | d({'b': {}}) }}"#,
    loop: ("{%- for a in hosts %}{# it's all #}", "{%- endfor %}"),
    condition: ("{% if a %}", "{% elif b -%}", "{% endif %}"))

  static let all = [
    jinja,
    TemplateSample(
      testDescription: "ERB", value: "<%= a.map { |b| b.end } %>",
      loop: ("<% @b.each do |a| next if a == 'end' -%>", "<% end -%>"),
      condition: ("<% if @a =~ /'{/ # do %>", "<% else %>", "<% end %>")),
    TemplateSample(
      testDescription: "ERB with braces and case", value: "<%= if a then 1 else 2 end %>",
      loop: ("<% b.each { |a| %>", "<% } %>"),
      condition: ("<% case a %><% when 1 %>", "<% when 2 %>", "<% end %>")),
    TemplateSample(
      testDescription: "EPP", value: "<%= $a %>", loop: ("<% $b.each |$a| { -%>", "<% } -%>"),
      condition: ("<% if $a { -%>", "<% } elsif $b { -%>", "<% } -%>")),
    TemplateSample(
      testDescription: "Go", value: "{{ $a.Name }}",
      loop: ("{{- range $i, $a := .Nodes }}{{/* it's all */}}", "{{- end }}"),
      condition: ("{{ if .A }}{{ $b := 1 }}", "{{ else }}", "{{ end }}")),
    TemplateSample(
      testDescription: "Mustache", value: "{{{a}}}", loop: ("{{#nodes}}", "{{/nodes}}"),
      condition: ("{{#if a}}", "{{else}}", "{{/if}}")),
    TemplateSample(
      testDescription: "Terraform", value: "${a[0]}", loop: ("%{ for a in b ~}", "%{ endfor ~}"),
      condition: ("%{ if a }", "%{~ else }", "%{ endif }")),
    TemplateSample(
      testDescription: "Mako", value: "${a}", loop: ("% for a in b:", "% endfor"),
      condition: ("% if a:", "% else:", "% endif")),
  ]
}
