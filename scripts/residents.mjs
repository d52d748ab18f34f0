#!/usr/bin/env node
// Units, jobs and the image name this file and the commands beside it, so these paths must stay.
import "../cli/residents.mjs";
