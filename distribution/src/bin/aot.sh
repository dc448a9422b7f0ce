# shellcheck shell=sh disable=SC2154 # the caller sets distribution and java
# Sourced by bin/quorate and by the build. Validates the AOT caches in lib, because Java 25 accepts a cache whose content is
# damaged or whose jars have changed. The JVM itself checks each class of a bundle against its cached copy.

# aot_checksums NAME: prints the checksums of lib/NAME.aot and of the files from which it was created.
aot_checksums() (
    LC_ALL=C
    cd "$distribution/lib" && cksum "$1.aot" ./*.jar && cksum <"${java%/bin/*}/release"
)

# aot_is_valid NAME: succeeds if the checksums are those that the build recorded in lib/NAME.aot.cksum.
aot_is_valid() {
    recorded=$(cat "$distribution/lib/$1.aot.cksum" 2>/dev/null) && actual=$(aot_checksums "$1" 2>/dev/null) && [ "$actual" = "$recorded" ]
}
