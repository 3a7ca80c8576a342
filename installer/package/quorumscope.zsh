#compdef quorumscope
# Zsh completion for quorumscope. The program lists the candidates, and Zsh falls back to file names.
local -a candidates
candidates=(${(f)"$($words[1] --complete "${(@)words[2,CURRENT]}" 2>/dev/null)"})
compadd -a candidates || _files
