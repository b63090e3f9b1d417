# Writes the files of different clusters, as Proxmox VE, pcs and people write them, to FOLDER/NUMBER/corosync.conf.
# The folders must exist. Every run, with any awk, writes the same files:
#   awk -v folder=FOLDER -v count=COUNT -f clusters.awk

# Returns a number from 0 to limit - 1. The numbers of rand() differ between the kinds of awk.
function random(limit) {
  seed = seed * 16807 % 2147483647
  return int(seed / 2147483647 * limit)
}
function chance(percent) { return random(100) < percent }
function oneOf(words, list) { return list[1 + random(split(words, list, " "))] }

function line(text, level) {
  for (level = 0; level < depth; level++) text = indent text
  print text >file
}
function key(name, value) { line(name ": " value) }
function begin(name) { line(name " {"); depth++ }
function end() { depth--; line("}"); if (!depth) line("") }
function comment(text) { if (style == "hand") line("# " text) }

function address(node, link) {
  if (addresses == "ipv4") return sprintf("10.%d.%d.%d", int(number / 250) * 2 + link, number % 250, 10 + node)
  if (addresses == "ipv6") return sprintf("fd5c:91e0:%x:%d::%x", number, link + 1, 16 + node)
  return host(node) (link ? "-ring1" : "") "." name ".example.org"
}
function host(node) { return sprintf("%s%d-%02d", role, number, node) }

function totem(link) {
  begin("totem")
  if (style != "proxmox") key("version", 2)
  key("cluster_name", name)
  if (style != "pcs") key("config_version", 1 + random(40))
  if (style != "proxmox") {
    key("transport", "knet")
    comment("All nodes need the same key.")
    key("crypto_cipher", "aes256")
    key("crypto_hash", "sha256")
  }
  if (style == "pcs") key("cluster_uuid", sprintf("%08x%08x%08x%08x", seed, random(2e9), random(2e9), random(2e9)))
  if (chance(30)) key("token", oneOf("5000 10000"))
  for (link = 0; link < links && style != "pcs"; link++) {
    begin("interface")
    key("linknumber", link)
    if (links > 1 && hasPriorities) key("knet_link_priority", 20 - 10 * link)
    end()
  }
  if (style != "pcs") {
    key("ip_version", addresses == "ipv6" ? "ipv6" : "ipv4-6")
    key("link_mode", "passive")
  }
  if (style == "proxmox") { key("secauth", "on"); key("version", 2) }
  end()
}

function nodelist(node, link) {
  begin("nodelist")
  for (node = 1; node <= nodes; node++) {
    if (node > 1 && style != "proxmox") print "" >file
    comment("Rack " (1 + random(9)) ", unit " (1 + random(40)))
    begin("node")
    if (style != "pcs") { key("name", host(node)); key("nodeid", node) }
    if (style == "proxmox") key("quorum_votes", 1)
    for (link = 0; link < links; link++) key("ring" link "_addr", address(node, link))
    if (style == "pcs") { key("name", host(node)); key("nodeid", node) }
    end()
  }
  end()
}

function quorum() {
  begin("quorum")
  key("provider", "corosync_votequorum")
  if (nodes % 2 == 0 && chance(50)) {
    begin("device")
    key("model", "net")
    key("votes", 1)
    begin("net")
    key("algorithm", "ffsplit")
    key("host", address(200, 0))
    if (style == "proxmox") key("tls", "on")
    end()
    end()
  }
  end()
}

function logging() {
  begin("logging")
  if (style == "proxmox") key("debug", "off")
  else { key("to_logfile", "yes"); key("logfile", "/var/log/cluster/corosync.log") }
  key("to_syslog", "yes")
  if (style != "proxmox") key("timestamp", "on")
  if (style == "hand") { begin("logger_subsys"); key("subsys", "QUORUM"); key("debug", "off"); end() }
  end()
}

BEGIN {
  seed = 5405
  for (number = 1; number <= count; number++) {
    file = folder "/" number "/corosync.conf"
    style = oneOf("proxmox proxmox pcs pcs hand")
    indent = style == "proxmox" ? "  " : style == "pcs" ? "    " : "\t"
    addresses = oneOf("ipv4 ipv4 ipv4 ipv6 names")
    nodes = 3 + random(14)
    links = chance(80) ? 2 : 1
    hasPriorities = chance(50)
    role = style == "proxmox" ? "pve" : oneOf("db nfs hana web")
    name = oneOf("prod stage lab") "-" number
    if (style == "proxmox") { logging(); nodelist(); quorum(); totem() }
    else { totem(); nodelist(); quorum(); logging() }
    close(file)
  }
}
