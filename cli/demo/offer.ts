/** Lists the demo accounts that work in a file, from which the gateway offers them on the login page. */
import { existsSync, readFileSync } from "node:fs";
import { OPERATORS, PEOPLE, PROVIDERS } from "./accounts.ts";
import { type Client, isRefusal } from "./client.ts";
import { replaceFile } from "./progress.ts";

export interface Login {
  role: string;
  email: string;
  password: string;
}

/**
 * Tries each account. One that was refused before is not tried again, because failed logins lock the address.
 * @param isChanged the demo may have new accounts
 */
export async function updateOffer(
  client: Client,
  { file, password, isChanged }: { file: string; password: string; isChanged: boolean },
): Promise<Login[]> {
  const all = Object.entries({ ...PEOPLE, ...PROVIDERS, ...OPERATORS }).map(
    ([role, { email }]) => ({ role, email, password }),
  );
  const candidates: Login[] =
    isChanged || !existsSync(file) ? all : JSON.parse(readFileSync(file, "utf8"));
  const working: Login[] = [];
  for (const login of candidates) if (await works(client, login)) working.push(login);
  replaceFile(file, JSON.stringify(working));
  return working;
}

/** Without a role or a flat, an account has nothing to show. */
async function works(client: Client, { email, password }: Login): Promise<boolean> {
  try {
    const { call } = await client.login(email, password);
    const { roles, memberships } = await call("GET", "/users/me");
    await call("POST", "/auth/logout", {});
    return roles.length + memberships.length > 0;
  } catch (error) {
    if (isRefusal(error)) return false;
    throw error;
  }
}
