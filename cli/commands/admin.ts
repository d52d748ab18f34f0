/**
 * `residents admin EMAIL [--reset]` makes a user an administrator, or resets a user's credentials. It writes directly
 * to the database, so it needs neither e-mail nor a running node.
 */
import { parseArgs } from "node:util";
import { operatorId } from "#backbone/repl";
import { canonicalEmail, findEmailProblem } from "#shared/formats/email";
import { makeAdmin, resetLogin } from "../../services/iam/accounts/admin-commands.ts";
import { hashPassword } from "../../services/iam/passwords/hash.ts";
import { users } from "../../services/iam/repository.ts";
import { commandLine } from "../installation/command-line.ts";
import { generatePassword } from "../installation/secrets.ts";
import { runTransactionAs } from "../installation/transaction.ts";
import { connectToMongo } from "../servers/connect.ts";
import { run, StartError, say } from "../terminal/say.ts";

run(async () => {
  const { email, reset } = readArguments();
  const password = generatePassword();
  const outcome = await changeAccount(email, password, reset);
  if (outcome === "unknown")
    throw new StartError(
      `There is no account with the address ${email}`,
      "correct it, or leave out --reset to make a new administrator",
    );
  const unchangedPasswordText = `Its password is unchanged; \`${commandLine("admin", `${email} --reset`)}\` gives it a new one.`;
  const newPasswordText = `It is shown only here:\n  password ${password}`;
  const sentences = {
    created: `${email} is an administrator, with a new password. ${newPasswordText}`,
    promoted: `${email} has become an administrator. ${unchangedPasswordText}`,
    unchanged: `${email} is an administrator already. ${unchangedPasswordText}`,
    reset: `${email} has no sessions, second factor or passkeys left, and a new password. ${newPasswordText}`,
  };
  say(sentences[outcome]);
  process.exit(0);
});

async function changeAccount(email: string, password: string, reset: boolean) {
  const login = { email, passwordHash: await hashPassword(password) };
  const target = await connectToMongo({ mayBeNew: false });
  try {
    if (!(await users(target.client.db(`${target.prefix}_iam`)).findOne()))
      throw new StartError(
        `${target.prefix}_iam has no accounts`,
        "check MONGO_URL and DB_PREFIX; the first start makes the first administrator",
      );
    const actorId = operatorId();
    return await runTransactionAs(target, "iam", actorId, async (tx) =>
      reset ? resetLogin(tx, login) : makeAdmin(tx, login, actorId),
    );
  } finally {
    await target.close();
  }
}

function readArguments(): { email: string; reset: boolean } {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { reset: { type: "boolean", default: false } },
  });
  const email = canonicalEmail(positionals[0] ?? "");
  if (positionals.length !== 1 || findEmailProblem(email))
    throw new StartError(
      "One e-mail address is needed",
      commandLine("admin", "ann@example.com [--reset]"),
    );
  return { email, reset: values.reset };
}
