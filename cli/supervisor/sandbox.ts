/** Starts the sandbox, a fake payment provider for development, together with `npm start`. */
import { join } from "node:path";
import type { Env } from "#shared/settings/env";
import { ensureSecret } from "../installation/secrets.ts";
import { startSandbox } from "../sandbox/server.ts";
import { claimPort } from "../system/ports.ts";

export interface StartedSandbox {
  url: string;
  /** The environment variables with which the nodes reach the sandbox. */
  settings: NodeJS.ProcessEnv;
  close(): Promise<void>;
}

/**
 * Starts the fake payment provider. Returns undefined instead in production, if the billing service is off, or if
 * another provider is configured.
 * @param apiUrl the gateway's URL, to which the sandbox sends its webhooks
 */
export async function startSandboxIfNeeded(
  env: Env,
  dataDir: string,
  apiUrl: string,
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
  const webhookUrl = `${apiUrl}/api/v1/webhooks/sandbox`;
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
