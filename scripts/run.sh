# Runs a script on the project's Node, after installing the dependencies if necessary. With `exec`, the script replaces
# this shell, so it gets the signals, and its exit code is the command's.
node scripts/setup.mjs && exec node_modules/.bin/node --disable-warning=ExperimentalWarning "$@"
