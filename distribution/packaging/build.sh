#!/bin/sh
# Usage: build.sh [--fast] [--no-archives] VERSION TARGET
#
# Packages the distribution TARGET/quorate with a Java runtime. Writes the tar archive and the Debian packages into TARGET.
# The distribution receives that runtime and its AOT caches too, so that a build records them only once.
#   --fast         compress as fast as possible, for tests
#   --no-archives  do not start a node to record the AOT caches
set -eu
umask 022
export LC_ALL=C.UTF-8
here=$(dirname -- "$(readlink -f -- "$0")")

gzip_level=6
compression=gzip
archives=true
while [ $# -gt 2 ]; do
    case $1 in
        --fast) gzip_level=1 compression=zstd ;;
        --no-archives) archives=false ;;
        *) break ;;
    esac
    shift
done
if [ $# -ne 2 ] || [ ! -x "$2/quorate/bin/quorate" ]; then
    echo "usage: build.sh [--fast] [--no-archives] VERSION TARGET; TARGET/quorate must be a built distribution" >&2
    exit 2
fi
version=$1
target=$(readlink -f -- "$2")
work=$target/packaging
stage=$work/stage
program=$stage/quorate-$version

rm -rf "$stage"
rm -f "$target"/quorate-*.tar.gz "$target"/quorate_*.deb "$target"/quorate-*_*.deb
mkdir -p "$stage"
cp -a "$target/quorate" "$program"
rm -rf "$program/runtime"
cp "$here/../../LICENSE" "$program"
if [ -f "$target/quorate-$version.cdx.json" ]; then
    cp "$target/quorate-$version.cdx.json" "$program/share/quorate.cdx.json"
fi

"$here/manual.sh" "$program/share/manual"
cp "$here/truststore.sh" "$program/lib"

distribution=$program
java=
. "$distribution/lib/java25.sh"
"$here/runtime.sh" "$program" "$work/runtime"
cp -a "$work/runtime" "$program/runtime"
rm "$program/runtime/.key"

# An AOT cache is valid only for the runtime that recorded it.
rm -f "$program"/lib/*.aot "$program"/lib/*.aot.cksum
if $archives; then
    "$here/../src/build/archive.sh" "$program" "$work/archive"
fi
chmod -R u+w,go=u-w "$program"
find "$program/lib" "$program/runtime" -type f \( -name '*.sh' -o -name '*.so' -o -name '*.jsa' -o -name '*.aot' \) -exec chmod 644 {} +

if $archives; then
    rm -rf "$target/quorate/runtime"
    cp -a "$program/runtime" "$target/quorate"
    find "$program/lib" -name '*.aot*' -exec cp -p -t "$target/quorate/lib" {} +
    cp -L "${java%/bin/java}/lib/security/cacerts" "$target/quorate/runtime/lib/security" || true # as with the JDK
fi

tar -C "$stage" --sort=name --owner=0 --group=0 --numeric-owner -I "gzip -n -$gzip_level" \
    -cf "$target/quorate-$version.tar.gz" "quorate-$version"
if command -v dpkg-deb >/dev/null 2>&1; then
    "$here/debian.sh" "$version" "$program" "$target" "$compression"
else
    echo "dpkg-deb is not installed, so only the tar archive was written; install dpkg to build the Debian packages" >&2
fi
rm -rf "$stage"
