/** Starts the sandbox payment provider with `npm start`, if no other provider is configured. */
import { join } from "node:path";
import type { Env } from "#shared/settings/env";
import { startSandbox } from "../../sandbox/server.ts";
import { ensureSecret } from "../installation/secrets.ts";
import { claimPort } from "../system/ports.ts";

export interface StartedSandbox {
  url: string;
  /** Settings for the nodes. */
  settings: NodeJS.ProcessEnv;
  close(): Promise<void>;
}

/** @param api target of the webhooks @returns undefined in production, without billing, and if another provider is configured */
export async function sandboxOf(
  env: Env,
  dataDir: string,
  api: string,
): Promise<StartedSandbox | undefined> {
  if (
    env.NODE_ENV === "production" ||
    !env.OPTIONAL_SERVICES.includes("billing") ||
    env.STRIPE_SECRET_KEY !== "" ||
    env.SANDBOX_PAYMENTS_URL !== ""
  )
    return undefined;
  const secret = ensureSecret(join(dataDir, "sandbox-payments-secret"));
  const port = await claimPort(env.SANDBOX_PAYMENTS_PORT);
  const webhookUrl = `${api}/api/v1/webhooks/sandbox`;
  const { url, close } = await startSandbox({
    port,
    secret,
    webhookUrl,
    file: join(dataDir, "sandbox-payments.json"),
  });
  return {
    url,
    settings: { SANDBOX_PAYMENTS_URL: url, SANDBOX_PAYMENTS_SECRET: secret },
    close,
  };
}
