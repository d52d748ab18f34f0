/** Tests the released tarball, with the MongoDB and RabbitMQ servers that the package starts itself. */
import { it } from "@jest/globals";
import {
  expectPackageToWork,
  INSTALL_AND_RUN_MS,
} from "../support/fixtures/installed-package.ts";
import { tarball } from "../support/fixtures/package.ts";
import { deferPerTest } from "../support/fixtures/set-up.ts";

const defer = deferPerTest();

it(
  "the package installed from a tarball starts, runs the documented tour, and supports REPL, backup and restore",
  async () => expectPackageToWork(defer, await tarball(defer)),
  INSTALL_AND_RUN_MS,
);
