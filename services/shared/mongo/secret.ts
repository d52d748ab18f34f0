import { randomBytes } from "node:crypto";
import type { Db } from "mongodb";

interface SecretDoc {
  _id: string;
  key: string;
}

/**
 * Returns the secret with this name, in base64. The secret is generated at its first use and stored in the service's
 * database, so that all nodes use the same secret.
 */
export async function loadOrCreateSecret(db: Db, name: string): Promise<string> {
  const secrets = db.collection<SecretDoc>("secrets");
  const storedSecret = await secrets.findOne({ _id: name });
  if (storedSecret) return storedSecret.key;
  const newSecret = { key: randomBytes(32).toString("base64") };
  await secrets.updateOne({ _id: name }, { $setOnInsert: newSecret }, { upsert: true });
  return loadOrCreateSecret(db, name);
}
