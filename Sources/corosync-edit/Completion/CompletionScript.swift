import ArgumentParser

/// The scripts with which shells ask this program for completions.
///
/// ArgumentParser's own scripts contain all commands and options, and need seconds for a completion
/// in fish.
enum CompletionScript {
  /// The script that the arguments request.
  ///
  /// Nil for other arguments, and for an unknown shell, which the parser reports.
  static func requested(by arguments: [String]) -> String? {
    guard arguments.first == "--generate-completion-script", arguments.count <= 2 else {
      return nil
    }
    return scripts[(arguments.dropFirst().first ?? CompletionShell.autodetected()?.rawValue) ?? ""]
  }

  private static let scripts = ["bash": bash, "zsh": zsh, "fish": fish]

  /// Readline also starts a new word after "=" and ":", so the program is told which part is
  /// replaced.
  private static let bash = #"""
    # Completes corosync-edit in bash.
    _corosync_edit() {
        mapfile -t COMPREPLY < <(
            "$1" \#(CompletionResponder.word) "${COMP_LINE:0:COMP_POINT}" "$2" 2>/dev/null)
        case "${COMPREPLY[*]}" in
        $'\tfiles') COMPREPLY=() && compopt -o default ;;
        $'\tfolders') COMPREPLY=() && compopt -o dirnames ;;
        *[.=]) compopt -o nospace ;;&
        # Only names of files are quoted.
        *[!a-zA-Z0-9\ ._=:/,-]*) compopt -o filenames ;;
        esac
    }
    complete -F _corosync_edit corosync-edit

    """#

  private static let zsh = #"""
    #compdef corosync-edit
    # Completes corosync-edit in zsh.
    _corosync-edit() {
        local line="${(j: :)words[1,CURRENT-1]} $QIPREFIX$PREFIX"
        local -a found open
        found=("${(@f)$("${(Q)words[1]}" \#(CompletionResponder.word) "$line" 2>/dev/null)}")
        case $found[1] in
        '') return 1 ;;
        $'\tfiles') compset -P '--*='; _files ;;
        $'\tfolders') compset -P '--*='; _files -/ ;;
        *)
            # A word that goes on gets no blank; what stands behind its tab says nothing of that.
            setopt localoptions extendedglob
            local tab=$'\t'
            open=("${(@M)found:#[^$tab]#[.=](|$tab*)}")
            found=("${(@)found:#[^$tab]#[.=](|$tab*)}")
            open=("${(@)${(@)open//:/\\:}/$tab/:}")
            found=("${(@)${(@)found//:/\\:}/$tab/:}")
            _describe -V corosync-edit found -- open -S ''
            ;;
        esac
    }
    if [[ $funcstack[1] == _corosync-edit ]]; then
        _corosync-edit "$@"
    else
        compdef _corosync-edit corosync-edit
    fi

    """#

  private static let fish = #"""
    # Completes corosync-edit in fish.
    function __corosync_edit
        set -l program (commandline -opc)[1]
        set -l found ($program \#(CompletionResponder.word) (commandline -cp | string collect) 2>/dev/null)
        switch "$found[1]"
            case \tfiles
                __fish_complete_path (commandline -ct)
            case \tfolders
                __fish_complete_directories (commandline -ct) ''
            case '*'
                string join -- \n $found
        end
    end
    complete -c corosync-edit -f -k -a '(__corosync_edit)'

    """#
}
