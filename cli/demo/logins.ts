/** Writes the usable demo accounts to a file. The gateway reads that file to offer the accounts on the login page. */
import { existsSync, readFileSync } from "node:fs";
import { OPERATORS, PEOPLE, PROVIDERS } from "./accounts.ts";
import { type Client, isPermanentRejection } from "./client.ts";
import { replaceFile } from "./progress.ts";

export interface Login {
  role: string;
  email: string;
  password: string;
}

/**
 * Tries to log in with each demo account, and writes the usable accounts to the file. An account that failed at an
 * earlier start is not tried again, because repeated failed logins lock an e-mail address.
 * @param isChanged true if the demo may have created accounts since the file was written. All accounts are then tried.
 */
export async function updateLoginsFile(
  client: Client,
  { file, password, isChanged }: { file: string; password: string; isChanged: boolean },
): Promise<Login[]> {
  const allLogins = Object.entries({ ...PEOPLE, ...PROVIDERS, ...OPERATORS }).map(
    ([role, { email }]) => ({ role, email, password }),
  );
  const candidates: Login[] =
    isChanged || !existsSync(file) ? allLogins : JSON.parse(readFileSync(file, "utf8"));
  const usableLogins: Login[] = [];
  for (const login of candidates)
    if (await isUsable(client, login)) usableLogins.push(login);
  replaceFile(file, JSON.stringify(usableLogins));
  return usableLogins;
}

/** Returns whether the account can log in and has a role or a flat. Without either, the portal would be empty for it. */
async function isUsable(client: Client, { email, password }: Login): Promise<boolean> {
  try {
    const { call } = await client.login(email, password);
    const { roles, memberships } = await call("GET", "/users/me");
    await call("POST", "/auth/logout", {});
    return roles.length + memberships.length > 0;
  } catch (error) {
    if (isPermanentRejection(error)) return false;
    throw error;
  }
}
