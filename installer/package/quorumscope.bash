# Bash completion for quorumscope. The program lists the candidates, and Bash falls back to file names.
_quorumscope() {
    mapfile -t COMPREPLY < <("$1" --complete "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
}
complete -o default -F _quorumscope quorumscope
