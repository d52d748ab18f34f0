/**
 * The steps that only a written history takes, each as `[weight, text, run]`. They don't check whether they are
 * possible, so the history must have them in a valid order.
 */
import { textOfPdf } from "../documents.ts";
import { endReasons } from "./reasons.ts";

export const offerScriptedSteps = ({ house }) =>
  Object.entries({ ...listProviderSteps(house), ...listDeletions(house) }).map(
    ([text, run]) => [1, text, run],
  );

function listProviderSteps({ attempt, call, cast: { bea, max }, id: buildingId }) {
  const decide = (decision: string, body: object, isAdmitted: boolean) => async () => {
    await call(max, "POST", `${bea.profile}/${decision}`, body);
    if (isAdmitted) Object.assign(bea, { role: "provider", hasLeft: false, secrets: [] });
    else endReasons(bea, "role");
  };
  const submit = () => call(bea, "POST", `${bea.profile}/submit`);
  const [buildingIds, reason] = [[buildingId], "No insurance."];
  return {
    "bea applies as a provider, and is rejected": async () => {
      const profile = { name: "Bright Windows", categories: ["cleaning"], buildingIds };
      bea.profile = `/providers/${(await call(bea, "POST", "/providers", profile)).id}`;
      bea.keys.push(() => attempt(bea, "PATCH", bea.profile, { buildingIds }));
      await submit();
      await decide("reject", { reason }, false)();
    },
    "bea applies again, and is verified": async () => {
      await submit();
      await decide("verify", {}, true)();
    },
    "bea is suspended": decide("suspend", { reason }, false),
    "bea's suspension is lifted": decide("verify", {}, true),
    "bea is dismissed": decide("dismiss", { buildingId }, false),
    "bea is admitted": decide("admit", { buildingId }, true),
  };
}

function listDeletions(house) {
  const { admin, attempt, call, cast, flats, path, requests, rest } = house;
  async function printSheet(who): Promise<string> {
    await call(who, "GET", "/users/me");
    const response = await fetch(`${rest.url}/api/v1${path}/code-sheet`, {
      method: "POST",
      headers: {
        authorization: `Bearer ${who.token}`,
        "content-type": "application/json",
      },
      body: JSON.stringify({ unitIds: [flats.C] }),
    });
    const text = await textOfPdf(Buffer.from(await response.arrayBuffer()));
    requests.push(`POST ${path}/code-sheet`);
    return /\b[A-Z\d]{5}-[A-Z\d]{5}\b/.exec(text)[0];
  }
  /** The person then registers with the same address, and tries all that they held before. */
  const deleteManager = (who, deleteAccount) => async () => {
    await call(admin, "POST", `/users/${who.id}/roles`, {
      role: "manager",
      buildingId: house.id,
    });
    const code = await printSheet(who);
    who.keys.push(() => attempt(who, "POST", "/residencies", { code }));
    await deleteAccount();
    await rest.settled();
    Object.assign(who, await rest.newPerson(admin, who.email.split("@")[0]), {
      secrets: [],
    });
  };
  const { cat, mia } = cast;
  return {
    "mia is made a manager, prints a code sheet, and deletes her account": deleteManager(
      mia,
      () => call(mia, "DELETE", "/users/me"),
    ),
    "cat is made a manager, prints a code sheet, and is deleted by the administrator":
      deleteManager(cat, () => call(admin, "DELETE", `/users/${cat.id}`)),
  };
}
