import { randomBytes } from "node:crypto";
import type { Db } from "mongodb";

interface SecretDoc {
  _id: string;
  key: string;
}

/**
 * A secret in base64. It is created at first use and stored in the service's database, so that all nodes use the same.
 */
export async function secretOf(db: Db, name: string): Promise<string> {
  const secrets = db.collection<SecretDoc>("secrets");
  const known = await secrets.findOne({ _id: name });
  if (known) return known.key;
  const fresh = { key: randomBytes(32).toString("base64") };
  await secrets.updateOne({ _id: name }, { $setOnInsert: fresh }, { upsert: true });
  return secretOf(db, name);
}
