/** The secrets that deploy/kubernetes/secrets.mjs makes have to fit the manifests and the settings. */

import { describe, expect, it } from "@jest/globals";
import { parseAmqpUrls } from "#backbone/support";
import {
  all,
  makeSecrets,
  only,
  type Secret,
  secretOf,
  secrets,
} from "../../support/fixtures/kubernetes.ts";
import { secretsUsed } from "../../support/manifest-faults.ts";

describe("the secrets of secrets.mjs", () => {
  it("are used, each key of them, and none is missing", () => {
    // cert-manager makes these.
    const made = all.flatMap(({ kind, spec }) =>
      kind === "Certificate" ? [spec.secretName] : [],
    );
    const used = secretsUsed(all).filter((path) => !made.includes(path.split("/")[0]));
    const given = secrets.flatMap(({ metadata: { name }, stringData }) =>
      used.includes(`${name}/*`)
        ? `${name}/*`
        : Object.keys(stringData).map((key) => `${name}/${key}`),
    );
    expect(given.sort()).toEqual(used);
  });

  it("name servers by names that their certificates have", () => {
    const patterns = all.flatMap(({ kind, spec }) =>
      kind === "Certificate" ? (spec.dnsNames ?? []) : [],
    );
    const covered = (host: string): boolean =>
      patterns.some(
        (pattern) => pattern === host || pattern === host.replace(/^[^.]+/, "*"),
      );
    const { MONGO_URL = "", AMQP_URL = "", TRANSPORTER_URL = "" } = secretOf("residents");
    const { RABBITMQ_ROOT_URL = "" } = secretOf("residents-setup");
    const hosts = [
      ...(/@([^/]+)/.exec(MONGO_URL)?.[1] ?? "")
        .split(",")
        .map((host) => host.replace(/:\d+$/, "")),
      ...[
        ...parseAmqpUrls(AMQP_URL),
        ...parseAmqpUrls(TRANSPORTER_URL),
        RABBITMQ_ROOT_URL,
        secretOf("residents-keda").host ?? "",
      ].map((url) => new URL(url).hostname),
    ];
    expect(hosts).toHaveLength(11);
    expect(hosts.filter((host) => !covered(host))).toEqual([]);
  });

  it("give the nodes other accounts when they are renewed, and change nothing else", () => {
    const renew = (before: Secret[]): Secret[] => {
      const items = before.map(({ metadata, stringData }) => ({
        metadata,
        data: Object.fromEntries(
          Object.entries(stringData).map(([key, value]) => [key, btoa(value)]),
        ),
      }));
      return makeSecrets(["--renew"], JSON.stringify({ items }));
    };
    /** What may log in, as setup makes it, and as the nodes and KEDA use it. */
    const loginsOf = (from: Secret[]): { made: string[]; used: string[] } => {
      const setup = secretOf("residents-setup", from);
      const { ACCOUNT_SUFFIX: suffix, MONGO_NODE_PASSWORD: mongo } = setup;
      const events = `residents-events${suffix}:${setup.EVENTS_PASSWORD}`;
      const urls = secretOf("residents", from);
      return {
        made: [
          `app-node${suffix}:${mongo}`,
          `app-relay${suffix}:${mongo}`,
          events,
          `residents-transporter${suffix}:${setup.TRANSPORTER_PASSWORD}`,
          events,
        ],
        used: [
          urls.MONGO_URL,
          urls.MONGO_RELAY_URL,
          urls.AMQP_URL,
          urls.TRANSPORTER_URL,
          secretOf("residents-keda", from).host,
        ].map((url) => /\/\/(.+)@/.exec(url ?? "")?.[1] ?? ""),
      };
    };
    const once = renew(secrets);
    const generations = [secrets, once, renew(once)].map(loginsOf);
    for (const { made, used } of generations) expect(used).toEqual(made);
    expect(new Set(generations.flatMap(({ used }) => used)).size).toBe(3 * 4);
    expect(secretOf("residents", once).SECRETS_KEY).toBe(
      secretOf("residents").SECRETS_KEY,
    );
    expect(secretOf("residents-setup", once).MONGO_ROOT_URL).toBe(
      secretOf("residents-setup").MONGO_ROOT_URL,
    );
  });

  it("log the nodes in with the passwords that were given", () => {
    const given = {
      MONGO_NODE_PASSWORD: "one@1",
      EVENTS_PASSWORD: "two/2",
      TRANSPORTER_PASSWORD: "three:3",
    };
    const made = makeSecrets([], "", given);
    expect(secretOf("residents-setup", made)).toMatchObject(given);
    expect(secretOf("residents", made)).toMatchObject({
      MONGO_URL: expect.stringContaining(":one%401@"),
      MONGO_RELAY_URL: expect.stringContaining(":one%401@"),
      AMQP_URL: expect.stringContaining(":two%2F2@"),
      TRANSPORTER_URL: expect.stringContaining(":three%3A3@"),
    });
    expect(secretOf("residents-keda", made).host).toContain(":two%2F2@");
  });

  it("are in the namespace of the rest", () => {
    const { namespace } = only("Service").metadata;
    expect(new Set(secrets.map(({ metadata }) => metadata.namespace))).toEqual(
      new Set([namespace]),
    );
  });
});
