#!/usr/bin/env bash
# Lays out what an image holds, in two folders that become its two layers:
#   OUT/runtime   a Java runtime made by jlink, with the C library and files that it needs
#   OUT/app       the program, the arguments for java, and a cache of classes
# Usage: stage.sh OUT MODULES ARGUMENTS SOURCE MARK TRAINING...
# ARGUMENTS is a file of arguments for java, where CLASSPATH stands for the jars of the program; SOURCE is
# the folder whose content is the program. TRAINING, more arguments for java, is run until it prints MARK:
# the classes that it has used by then are loaded from the cache. FOLDER in it is one that goes with the run.
# If $BASE_IMAGE is scratch, the image needs no registry, and holds no shell. Any other base has its own runtime.
set -euo pipefail
out=$1 modules=$2 arguments=$3 source=$4 mark=$5
shift 5

java_home=${JAVA_HOME:?"is not set; ./build images finds a JDK"}
runtime=$out/runtime app=$out/app
rm -rf "$runtime" "$app"
mkdir -p "$runtime" "$app"
mkdir -p "$(dirname "$out")/classes" # Jib looks for it, empty as it is

cp -R "$source/." "$app/"
jars=$(cd "$app" && find . -maxdepth 1 -name '*.jar' | LC_ALL=C sort | sed 's|^\.|/app|' | paste -s -d : -)
sed "s|CLASSPATH|$jars|" "$arguments" >"$app/java.args"

# Up to here, the script must work on macOS. A class cache needs the image's own runtime.
[ "$BASE_IMAGE" = scratch ] || exit 0
mkdir -p "$runtime/opt" "$runtime/etc" "$runtime/tmp"

# Not compressed: layers are, and it starts faster so.
"$java_home/bin/jlink" --module-path "$java_home/jmods" --add-modules "$modules" --strip-java-debug-attributes \
  --compress zip-0 --no-header-files --no-man-pages --output "$runtime/opt/java"
"$(dirname "${BASH_SOURCE[0]}")/../trim-providers" "$runtime/opt/java"

# The dynamic loader and all that ldd names, in the places that it names.
find "$runtime/opt/java" -type f \( -name '*.so' -o -path '*/bin/*' \) -exec ldd {} + 2>/dev/null |
  grep -o '/[^ :]*' | grep -v "^$runtime" | sort -u | while read -r library; do
  [ ! -f "$library" ] || install -D -m 755 "$(readlink -f "$library")" "$runtime$library"
done

printf 'root:x:0:0:root:/:/bin/false\ndedalus:x:65532:65532:dedalus:/:/bin/false\n' >"$runtime/etc/passwd"
printf 'root:x:0:\ndedalus:x:65532:\n' >"$runtime/etc/group"
printf 'hosts: files dns\n' >"$runtime/etc/nsswitch.conf"

# All files of the image get this time, and a cache of classes is refused if it is not the same.
find "$out" -exec touch -h -d @1 {} +

# The cache: the same arguments, but for where the image's /app is now; through a link, since the process
# that java starts to write the cache breaks class paths at blanks.
log=$(mktemp -d)
trap 'rm -rf "$log"' EXIT
ln -s "$(cd "$app" && pwd)" "$log/app"
sed "s|/app/|$log/app/|g" "$app/java.args" >"$log/java.args"
words=("${@//\/app\//$log/app/}")
touch "$log/out"
"$runtime/opt/java/bin/java" "-XX:AOTCacheOutput=$log/classes.aot" "@$(dirname "${BASH_SOURCE[0]}")/../class-cache.args" \
  "@$log/java.args" "${words[@]//FOLDER/$log}" >"$log/out" 2>"$log/err" &
training=$!
until grep -qF "$mark" "$log/out" || ! kill -0 $training 2>/dev/null; do
  sleep 0.1
done
kill $training 2>/dev/null || true
wait $training || true
if ! grep -qF "$mark" "$log/out" || [ ! -s "$log/classes.aot" ]; then
  echo "stage.sh: the training run for $out failed:" >&2
  cat "$log/out" "$log/err" >&2
  exit 1
fi
if awk -v mark="$mark" 'index($0, mark) { exit } 1' "$log/out" | grep 'Unlinked class' >&2; then
  echo "stage.sh: the JVM excluded classes while the training for $out was running; see class-cache.args" >&2
  exit 1
fi
"$runtime/opt/java/bin/java" "-XX:AOTCache=$log/classes.aot" -XX:AOTMode=on -XX:MaxRAM=512m -Xlog:aot+codecache+init \
  "@$log/java.args" --dry-run "${words[@]}" >"$log/out" 2>&1 || { cat "$log/out" >&2 && exit 1; }
if grep 'Loaded [1-9][0-9]* AOT code entries' "$log/out" >&2; then
  echo "stage.sh: the class cache for $out contains machine code, which can crash on other CPUs" >&2
  exit 1
fi
mv "$log/classes.aot" "$app/classes.aot"
sed -i '1i -XX:AOTCache=/app/classes.aot' "$app/java.args"

# Jib keeps layers, and takes one from its cache unless a file has another time than then.
find "$out" -exec touch -h {} +
