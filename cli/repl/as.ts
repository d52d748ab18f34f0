/** The REPL command `as <email>`, which lets Moleculer's own commands `call` and `dcall` act as a user. */
import type { CallingOptions, ServiceBroker } from "moleculer";
import { getField, newId } from "#backbone/basics";
import { type Ask, createReplCommand, type ReplCommand } from "#backbone/repl";
import type { Actor } from "#shared/actor";
import { createAsk, isReadOnly } from "./command.ts";
import { findUser, type User } from "./user.ts";

type Call = (
  action: string,
  params?: unknown,
  options?: CallingOptions,
) => Promise<unknown>;

/** Returns the command `as`, and a replacement for `broker.call` that calls as the user whom the command has chosen. */
export function createImpersonation(broker: ServiceBroker): {
  command: ReplCommand;
  call: Call;
} {
  const ask: Ask = createAsk(broker);
  const sessionId = newId();
  let chosenId: string | undefined;
  // The user is read for each call, as the gateway does, so that a new role or a move-in counts at once.
  const loadActor = async (userId: string): Promise<Actor> => {
    const { roles, memberships, locale }: User = await ask("iam.getUser", { id: userId });
    return { userId, sessionId, roles, memberships, locale } as Actor;
  };
  const command = createReplCommand(
    {
      command: "as [email]",
      description:
        "Makes each later `call` act as this user. Without an address, the calls are anonymous again.",
      example: "as ann@example.com",
      async run(_, { email }) {
        const user = email === undefined ? undefined : await findUser(ask, email);
        chosenId = user?.id;
        return {
          data: chosenId ? await loadActor(chosenId) : null,
          text: user
            ? `Calls act as ${user.displayName} (${user.email}).`
            : "Calls are anonymous.",
        };
      },
    },
    createAsk,
  );
  const call: Call = async (action, params, options = {}) => {
    const actor =
      getField(options.meta, "actor") ?? (chosenId && (await loadActor(chosenId)));
    const meta = { ...options.meta, ...(actor ? { actor } : {}) };
    return broker.call(action, params, { ...options, meta }).catch((error: Error) => {
      if (actor || getField(error, "code") !== "UNAUTHENTICATED") throw error;
      // The stack is replaced too, because moleculer-repl prints only the stack.
      const message = isReadOnly(broker)
        ? "This action needs a user, and a read-only REPL can't act as one."
        : "This action needs a user. Choose one with `as <e-mail address>`, and call again.";
      throw Object.assign(error, { message, stack: message });
    });
  };
  return { command, call };
}
