#!/bin/sh
# reference.sh DISTRIBUTION: generates the man pages and the bash completion in DISTRIBUTION/share from the picocli model.
set -eu
distribution=$1
. "$distribution/lib/java25.sh"
exec "$java" -XX:TieredStopAtLevel=1 -Dquorate.distribution="$distribution" -cp "$distribution/lib/org.quorate.cli.jar" \
    org.quorate.cli.reference.ReferenceGenerator "$distribution/share"
