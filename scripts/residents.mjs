#!/usr/bin/env node
// Don't move this file or the commands next to it, because systemd units, Kubernetes jobs and the container image start
// them by their paths.
import "../cli/residents.mjs";
