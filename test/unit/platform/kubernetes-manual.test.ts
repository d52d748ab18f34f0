/** Runs the shell blocks of docs/operators/kubernetes.md with a stub `kubectl`, to check the order of their commands. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { ROOT } from "#harness/root";

const paragraphs = readFileSync(join(ROOT, "docs/operators/kubernetes.md"), "utf8").split(
  "\n\n",
);
const blocks = paragraphs.filter((text) => text.startsWith("    "));

const STUB_COMMANDS = `
  kubectl() { echo "\${*//$'\\n'/}" >&2; [[ -z $FAILING || $* != *$FAILING* ]]; }
  docker() { :; }; node() { :; }`;

function runBlock(part, FAILING = "") {
  const block = blocks.findLast((text) => text.includes(part));
  const { status, stderr } = spawnSync("bash", ["-c", `${STUB_COMMANDS}\n${block}`], {
    env: { PATH: process.env.PATH, FAILING },
    encoding: "utf8",
  });
  return { status, calls: stderr.trim().replaceAll("-n residents ", "").split("\n") };
}

const [INSTALL, RENEW, UPGRADE, RESTORE] = [
  "create namespace",
  "--renew",
  "the new image",
  "create job restore",
];

it.each([INSTALL, RENEW, UPGRADE, RESTORE])(
  "the manual's shell snippet with `%s` succeeds only if its Kubernetes job completes and all deployments are ready",
  (part) => {
    const { status, calls } = runBlock(part);
    expect([status, calls.at(-1)]).toEqual([0, "rollout status deployment"]);
    expect(runBlock(part, "rollout status").status).toBe(1);
    const failed = runBlock(part, "condition=complete");
    expect(failed.status).toBe(1);
    expect(failed.calls.at(-1)).toMatch(/^wait --for=condition=complete/);
  },
);

it.each([
  [RENEW, "setup", "apply"],
  [UPGRADE, "setup", "apply"],
  ["create job backup-now", "backup-now", "create job"],
  [RESTORE, "restore", "create job"],
])(
  "the manual's shell snippet with `%s` first deletes an earlier Kubernetes job of the same name",
  (part, job, createCommand) => {
    expect(runBlock(part).calls.join("\n")).toMatch(
      new RegExp(`^delete job ${job} --ignore-not-found$.+^${createCommand}`, "ms"),
    );
  },
);

it("the manual's restore snippet stops the nodes first, and restarts them only if the restore succeeds", () => {
  expect(runBlock(RESTORE).calls.join("\n")).toMatch(
    /replicas=0.+wait --for=delete pod.+create job restore.+condition=complete job\/restore.+paused-replicas-.+replicas=2/s,
  );
});
