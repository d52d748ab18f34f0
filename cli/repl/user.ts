/**
 * The REPL command `user <email>`. It shows an account with its roles and residencies. For a user who is locked out, it
 * can replace the e-mail address or reset the second factor. It also logs a user out everywhere.
 */

import {
  type Ask,
  formatFields,
  formatTable,
  formatTime,
  stringOption,
  UsageError,
} from "#backbone/repl";
import type { iam } from "../../services/iam/contract.ts";
import { replCommand } from "./command.ts";

export type User = NonNullable<(typeof iam)["actions"]["getUser"]["types"]>["result"];

/** @throws UsageError if `email` is not the address of an account */
export async function findUser(ask: Ask, email: unknown): Promise<User> {
  if (!/^\S+@\S+$/.test(String(email)))
    throw new UsageError(`${String(email)} is not an e-mail address.`);
  const { items }: { items: User[] } = await ask("iam.listUsers", {
    email: String(email),
  });
  if (!items[0])
    throw new UsageError(`There is no account with the address ${String(email)}.`);
  return items[0];
}

export const user = replCommand({
  command: "user <email>",
  description:
    "One account: its state, its roles and the units that it lives in. Who is locked out gets in again by the options, the " +
    "last administrator too.",
  example: "user ann@example.com --new-email ann@example.org",
  options: [
    {
      option: "--new-email <address>",
      description: "For a lost mailbox: the new one gets a link that makes the change",
    },
    {
      option: "--reset-second-factor",
      description: "For a lost phone: the password alone logs in",
    },
    { option: "--log-out", description: "Ends all sessions and push subscriptions" },
  ],
  async run(ask, args) {
    const { email } = args;
    const newEmail = stringOption(args, "newEmail");
    const data = await findUser(ask, email);
    const { id } = data;
    if (newEmail) await ask("iam.replaceEmail", { id, email: newEmail });
    if (args.options.resetSecondFactor) await ask("iam.resetSecondFactor", { id });
    if (args.options.logOut) await ask("iam.logoutUser", { id });
    return { data, text: `${formatAccount(data)}\n\n${formatRolesAndUnits(data)}` };
  },
});

const formatAccount = (account: User): string =>
  formatFields([
    ["account", account.id],
    ["name", account.displayName],
    [
      "e-mail",
      `${account.email}, ${account.emailVerified ? "verified" : "not verified"}`,
    ],
    ["language", `${account.locale}, ${account.timeZone}`],
    ["since", `${formatTime(account.createdAt)}, version ${account.version}`],
  ]);

function formatRolesAndUnits({ roles, memberships }: User): string {
  const rows = [
    ...roles.map(({ role, buildingId }) => ({ as: role, buildingId, unitId: null })),
    ...memberships.map(({ relation, buildingId, unitId }) => ({
      as: relation,
      buildingId,
      unitId,
    })),
  ];
  return formatTable(
    rows,
    [
      { title: "as", value: (row) => row.as, whole: true },
      { title: "building", value: (row) => row.buildingId, whole: true },
      { title: "unit", value: (row) => row.unitId, whole: true },
    ],
    "No role and no residency.",
  );
}
