#!/bin/sh
# Installs the dedalus command, the kubectl plugin and the shell completions.
# Usage: ./install.sh [--uninstall] [--prefix FOLDER]
# FOLDER defaults to /usr/local for root, and to ~/.local for other users.
set -eu
here=$(cd -P "$(dirname "$0")" && pwd)
prefix=$HOME/.local
[ "$(id -u)" != 0 ] || prefix=/usr/local
uninstall=false
while [ $# -gt 0 ]; do
  case $1 in
    --uninstall) uninstall=true ;;
    --prefix)
      [ $# -ge 2 ] || { echo "install.sh: --prefix needs a folder" >&2 && exit 2; }
      prefix=$2
      shift
      ;;
    *) sed -n '2,4s/^# //p' "$0" >&2 && exit 2 ;;
  esac
  shift
done
mkdir -p "$prefix"
prefix=$(cd -P "$prefix" && pwd)

home=$prefix/lib/dedalus
bash=$prefix/share/bash-completion/completions/dedalus
zsh=$prefix/share/zsh/site-functions/_dedalus
fish=$prefix/share/fish/vendor_completions.d/dedalus.fish

if $uninstall; then
  rm -rf "$home"
  rm -f "$prefix/bin/dedalus" "$prefix/bin/kubectl-dedalus" "$bash" "$zsh" "$fish"
  echo "removed from $prefix"
  exit 0
fi

# Copy everything first, so that a full disk leaves the old installation intact. Preserve the modification times,
# which Java uses to validate its class cache.
mkdir -p "$prefix/lib" "$prefix/bin" "$(dirname "$bash")" "$(dirname "$zsh")" "$(dirname "$fish")"
rm -rf "$home.new"
cp -Rp "$here" "$home.new" || { rm -rf "$home.new" && exit 1; }
rm -rf "$home"
mv "$home.new" "$home"
here=$home
ln -sf ../lib/dedalus/bin/dedalus "$prefix/bin/dedalus"
ln -sf ../lib/dedalus/bin/kubectl-dedalus "$prefix/bin/kubectl-dedalus"
cp "$here/completions/dedalus.bash" "$bash"
cp "$here/completions/_dedalus" "$zsh"
cp "$here/completions/dedalus.fish" "$fish"

echo "installed: $prefix/bin/dedalus; $home/install.sh --uninstall --prefix $prefix removes it"
case :$PATH: in
  *":$prefix/bin:"*) ;;
  *) echo "$prefix/bin is not on your PATH yet" ;;
esac
