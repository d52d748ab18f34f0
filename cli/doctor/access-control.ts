/**
 * Checks that MongoDB requires a login. A password in the URL does not prove that, because a server without access
 * control accepts clients both with and without one.
 */
import { MongoClient } from "mongodb";
import { isUnauthorized, loadMongoTlsFiles, messageOfError } from "#backbone/support";
import { Advice } from "../terminal/report.ts";

const TIMEOUT_MS = 10_000;

/** Returns the MongoDB URL without its user, password and `auth…` options. The hosts and TLS options stay. */
export function removeLogin(url: string): string {
  const [address = "", query = ""] = url.replace(/^([^/]*\/\/)[^/]*@/, "$1").split("?");
  const options = query.split("&").filter((option) => option && !/^auth/i.test(option));
  return options.length > 0 ? `${address}?${options.join("&")}` : address;
}

/**
 * Tries to read a user account from MongoDB without logging in.
 * @throws Advice, which is only a warning, if the read succeeds or the check can't be made
 */
export async function checkAccessControl(url: string, prefix: string): Promise<string> {
  try {
    await using client = new MongoClient(removeLogin(url), {
      ...loadMongoTlsFiles(url),
      serverSelectionTimeoutMS: TIMEOUT_MS,
      socketTimeoutMS: TIMEOUT_MS,
    });
    const users = client.db(`${prefix}_iam`).collection("users");
    await users.findOne({}, { projection: { _id: 1 } });
  } catch (error) {
    if (isUnauthorized(error)) return "MongoDB rejects a client that has not logged in";
    throw new Advice(
      `MongoDB's access control could not be checked (${messageOfError(error)})`,
      "check it yourself: connect without a user, and try to read",
    );
  }
  throw new Advice(
    "Anybody who reaches MongoDB can read the accounts without a login",
    "in production, enable its access control by giving every member a key file (docs/operators/several-machines.md)",
  );
}
