/** Names an account that a returned payment has opened. A transaction can't ask who the payer is. */
import { type JobKind, type NewJob, type Settle, untilDone } from "#backbone";
import { withAccountChanges } from "../payers/account.ts";
import { toReplaceOperation } from "../payers/load.ts";
import { accounts } from "../payers/repository.ts";

const KIND = "name-account";

interface Data {
  accountId: string;
  userId: string;
  /** What it is called until then. */
  placeholder: string;
}

export const nameJob = (data: Data): NewJob<Data> => ({
  kind: KIND,
  key: data.accountId,
  data,
});

export const nameAccount: JobKind<"billing", Data> = {
  kind: KIND,
  async run({ data }, { call }): Promise<Settle<"billing">> {
    const { accountId: _id, userId, placeholder } = data;
    const { displayName: name } = await call("iam.userExists", { userId });
    return async (tx) => {
      const account = await accounts(tx).findOne({
        _id,
        payerId: userId,
        name: placeholder,
      });
      if (account && name)
        await accounts(tx).bulkWrite([
          toReplaceOperation(withAccountChanges(account, { name }, tx.now)),
        ]);
    };
  },
  ...untilDone,
};
