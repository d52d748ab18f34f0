/**
 * Sets the payer's name on a payer account that was created for a returned payment. A background job does this, because
 * the transaction that creates the account can't call the `iam` service for the name.
 */
import { type JobKind, type NewJob, type Settle, untilDone } from "#backbone";
import { withAccountChanges } from "../../books/payers/account.ts";
import { toReplaceOperation } from "../../books/payers/load.ts";
import { accounts } from "../../books/payers/repository.ts";

const JOB_KIND = "name-account";

interface JobData {
  accountId: string;
  userId: string;
  /** The account's temporary name. The job replaces the name only if it is still this placeholder. */
  placeholder: string;
}

export const buildNameAccountJob = (data: JobData): NewJob<JobData> => ({
  kind: JOB_KIND,
  key: data.accountId,
  data,
});

export const nameAccountJob: JobKind<"billing", JobData> = {
  kind: JOB_KIND,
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
