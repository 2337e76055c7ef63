#!/bin/sh
# Replaces the program of this name while .ci/install runs, so that no package starts or enables a service.
[ "${2:-}" != defaults ] || set -- "$1" defaults-disabled
exec /usr/sbin/update-rc.d "$@"
