# Sourced by ./dedalus and ./build: memory options for the JVMs of Maven and of short tests.
# They load many classes, and the default thresholds for metaspace and the code cache would cause full collections.
memory_options='-Xms1g -XX:MetaspaceSize=512m -XX:ReservedCodeCacheSize=512m'
# Huge pages save page faults. On some Linux systems, a process has to ask for them.
if grep -qs '\[madvise]' /sys/kernel/mm/transparent_hugepage/enabled; then
  memory_options+=' -XX:+UseTransparentHugePages'
fi
# The compiler and the linters need a seventh less CPU time than with the default collector.
export MAVEN_OPTS=${MAVEN_OPTS:--XX:+UseSerialGC $memory_options}
