#!/bin/sh
# reference.sh DISTRIBUTION: generates the index of operations, the command catalog, the OpenAPI document, the man pages and the Bash
# completion. An invalid or duplicate declaration in a bundle is an error.
set -eu
distribution=$1
. "$distribution/lib/java25.sh"
exec "$java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dquorate.distribution="$distribution" -cp "$distribution/lib/org.quorate.cli.jar:$distribution/system/*" \
    org.quorate.cli.reference.ReferenceGenerator "$distribution"
