#!/bin/sh
# Replaces the program of this name while .ci/install runs, so that no package starts or enables a service.
exit 0
