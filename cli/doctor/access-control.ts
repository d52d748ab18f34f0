/** Checks that MongoDB asks for a login. Without access control it accepts the password in a URL, but also clients that have none. */
import { MongoClient } from "mongodb";
import { isUnauthorized, loadMongoTlsFiles, messageOfError } from "#backbone/support";
import { Advice } from "../terminal/report.ts";

const TIMEOUT_MS = 10_000;

/** Keeps the hosts and the TLS options. */
export function removeLogin(url: string): string {
  const [address = "", query = ""] = url.replace(/^([^/]*\/\/)[^/]*@/, "$1").split("?");
  const options = query.split("&").filter((one) => one && !/^auth/i.test(one));
  return options.length > 0 ? `${address}?${options.join("&")}` : address;
}

/** @throws Advice only, so it never changes the exit code */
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
