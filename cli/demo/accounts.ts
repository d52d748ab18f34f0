/** The demo's user accounts. They all have the same password, which is generated once per data directory. */
import { join } from "node:path";
import { ensureSecret, generatePassword } from "../installation/secrets.ts";
import type { Account, Client } from "./client.ts";
import { waitForValue } from "./retry.ts";

export interface Person {
  email: string;
  displayName: string;
}

export const PEOPLE = {
  manager: { email: "mara.manager@example.com", displayName: "Mara Manager" },
  staff: { email: "sam.staff@example.com", displayName: "Sam Staff" },
  resident: { email: "rita.resident@example.com", displayName: "Rita Resident" },
  neighbour: { email: "ned.neighbour@example.com", displayName: "Ned Neighbour" },
} as const;

export const PROVIDERS = {
  provider: { email: "clara.clean@example.com", displayName: "Clara Clean" },
  handyman: { email: "hugo.handy@example.com", displayName: "Hugo Handy" },
} as const;

/** The accounts that can log in to the operators' console, by role. */
export const OPERATORS = {
  observer: { email: "otis.observer@example.com", displayName: "Otis Observer" },
  admin: { email: "olga.operator@example.com", displayName: "Olga Operator" },
} as const;

export const ensureDemoPassword = (dataDir: string): string =>
  ensureSecret(join(dataDir, "demo-password"), generatePassword);

/**
 * What is needed to register a demo account: an API client, the logged-in administrator (`root`), and the shared
 * password.
 */
export interface RegistrationContext {
  client: Client;
  root: Account;
  password: string;
}

/**
 * Registers an account and verifies its e-mail address. If an interrupted attempt to create the demo has already done
 * either step, that step is skipped, because these routes don't support idempotency keys.
 * @returns the account's id
 */
export async function register(
  { client, root, password }: RegistrationContext,
  person: Person,
): Promise<string> {
  const [existingUser] = (
    await root.call("GET", `/users?email=${encodeURIComponent(person.email)}`)
  ).items;
  if (existingUser?.emailVerified) return existingUser.id;
  if (!existingUser) await client.post("/auth/register", person);
  const token = await findMailedToken(root, person.email);
  return (await client.post("/auth/verify-email", { token, password })).id;
}

/** Creates an account with the token from the person's invitation e-mail. It is safe to call again. */
export async function acceptInvitation(
  { client, root, password }: RegistrationContext,
  { email, displayName }: Person,
): Promise<void> {
  const token = await findMailedToken(root, email);
  await client.post("/auth/accept-invitation", { token, displayName, password });
}

const findMailedToken = (root: Account, email: string): Promise<string> =>
  waitForValue(`An e-mail with a token for ${email}`, async () => {
    const path = `/ops/deliveries?to=${encodeURIComponent(email)}`;
    const { items } = await root.call("GET", path);
    const texts = items.map(({ text }: { text: string }) => text).join("\n");
    const token = /#token=(\S+)/.exec(texts)?.[1];
    return token && decodeURIComponent(token);
  });
