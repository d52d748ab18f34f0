/** The demo's accounts. They share a password that is generated once per data directory. */
import { join } from "node:path";
import { ensureSecret, generatePassword } from "../installation/secrets.ts";
import type { Account, Client } from "./client.ts";
import { eventually } from "./repeat.ts";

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

/** The accounts of the console, by role. */
export const OPERATORS = {
  observer: { email: "otis.observer@example.com", displayName: "Otis Observer" },
  admin: { email: "olga.operator@example.com", displayName: "Olga Operator" },
} as const;

export const demoPassword = (dataDir: string): string =>
  ensureSecret(join(dataDir, "demo-password"), generatePassword);

/** What it takes to make an account. */
export interface Registrar {
  client: Client;
  root: Account;
  password: string;
}

/** Does only what is missing, because these routes take no idempotency key. @returns the account's id */
export async function register(
  { client, root, password }: Registrar,
  person: Person,
): Promise<string> {
  const [known] = (
    await root.call("GET", `/users?email=${encodeURIComponent(person.email)}`)
  ).items;
  if (known?.emailVerified) return known.id;
  if (!known) await client.post("/auth/register", { ...person, password });
  const token = await findMailedToken(root, person.email);
  return (await client.post("/auth/verify-email", { token })).id;
}

/** It can be repeated. */
export async function acceptInvitation(
  { client, root, password }: Registrar,
  { email, displayName }: Person,
): Promise<void> {
  const token = await findMailedToken(root, email);
  await client.post("/auth/accept-invitation", { token, displayName, password });
}

const findMailedToken = (root: Account, email: string): Promise<string> =>
  eventually(`An e-mail with a token for ${email}`, async () => {
    const path = `/ops/deliveries?to=${encodeURIComponent(email)}`;
    const { items } = await root.call("GET", path);
    const texts = items.map(({ text }: { text: string }) => text).join("\n");
    const token = /#token=(\S+)/.exec(texts)?.[1];
    return token && decodeURIComponent(token);
  });
