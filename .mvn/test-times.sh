# shellcheck shell=bash
# Sourced by ./build.

# Prints the time since the script started, and the ten slowest test classes.
# Argument: a file that is older than this run's test reports, and newer than all others.
print_test_times() {
  printf '\nTotal time: %d min %d s. The slowest test classes:\n' $((SECONDS / 60)) $((SECONDS % 60))
  find . -path '*/target/*-reports/TEST-*.xml' -newer "$1" -exec grep -ho -m1 '<testsuite [^>]*' {} + |
    sed -E 's/.* name="([^"]*)".* time="([^"]*)".*/\2 \1/' |
    LC_ALL=C sort -rn | LC_ALL=C awk 'NR <= 10 { printf "%7.1f s  %s\n", $1, $2 }'
}
