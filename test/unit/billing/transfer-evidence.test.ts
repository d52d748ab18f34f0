/** Tests how the evidence in a bank transfer identifies its payer, and when a person has to decide. */
import { expect, it } from "@jest/globals";
import {
  type Evidence,
  identifyPayer,
  type MatchResult,
} from "../../../services/billing/sources/bank-matching/evidence.ts";
import { listPossibleNumbers } from "../../../services/billing/sources/bank-matching/mentions.ts";
import { PayerNames } from "../../../services/billing/sources/bank-matching/payer-names.ts";

const [ann, bob, both] = [["ann"], ["bob"], ["ann", "bob"]];
const sure = { accountIds: ann, isSure: true };
const likely = { accountIds: ann, isSure: false };
const NO_EVIDENCE: Evidence = {
  byReference: [],
  byInvoiceNumber: [],
  byNumberWithoutSpace: [],
  byIban: [],
  bySenderName: [],
  byNameInText: [],
  byAmount: [],
};

it.each<[Partial<Evidence>, MatchResult]>([
  [{ byReference: ann }, sure],
  [
    {
      byReference: ann,
      byIban: bob,
      bySenderName: bob,
      byNameInText: [bob],
      byAmount: bob,
    },
    likely,
  ],
  [{ byReference: ann, byNameInText: [bob], byAmount: both }, sure],
  [{ byReference: ann, byNameInText: [bob], byAmount: bob }, "conflict"],
  [{ byInvoiceNumber: ann, byAmount: both }, likely],
  [{ byInvoiceNumber: ann, byAmount: ann }, sure],
  [
    { byInvoiceNumber: ann, bySenderName: ann, byAmount: bob, byNumberWithoutSpace: bob },
    sure,
  ],
  [{ byInvoiceNumber: ann, byIban: both, bySenderName: bob }, likely],
  [{ byInvoiceNumber: ann, byIban: bob }, "conflict"],
  [{ byInvoiceNumber: ann, bySenderName: bob }, "conflict"],
  [{ byInvoiceNumber: ann, byNameInText: [ann, bob] }, "conflict"],
  [{ byInvoiceNumber: ann, byAmount: bob }, "conflict"],
  [{ byInvoiceNumber: ann, byNumberWithoutSpace: bob, byAmount: both }, "conflict"],
  [{ byIban: ann }, likely],
  [{ byIban: ann, bySenderName: bob }, "conflict"],
  [{ byIban: ann, byNameInText: [bob] }, "conflict"],
  [{ byIban: ann, byAmount: bob }, "conflict"],
  [{ byIban: both, bySenderName: bob, byNameInText: [ann] }, likely],
  [{ byIban: both, byAmount: ann }, likely],
  [{ byIban: both, bySenderName: ann, byAmount: both }, "unknown"],
  [{ bySenderName: ann, byAmount: ann }, "unknown"],
])(
  "a transfer with the clues %j about its payer gets the match result %j",
  (evidence, verdict) => {
    expect(identifyPayer({ ...NO_EVIDENCE, ...evidence })).toEqual(verdict);
  },
);

it("finds payer names as banks spell them, but not in months, street names or legal forms", () => {
  const accounts = {
    ann: "Ann Müller",
    bob: "Müller, Bob",
    eva: "Eva May",
    tom: "Tom Lime",
    firm: "Korn GmbH",
  };
  const names = new PayerNames(
    Object.entries(accounts).map(([_id, name]) => ({ _id, name })),
    "1 Lime Street",
  );
  expect(names.findSender("MUELLER ANN")).toEqual(ann);
  expect(names.findSender("Dr. Müller")).toEqual(both);
  expect(names.findSender("Carol Müller")).toEqual([]);
  expect(names.findInText("Fee May, Lime Street, Roof GmbH")).toEqual([]);
  expect(names.findInText("for Bob Müller and Korn")).toEqual([bob, ["firm"]]);
});

it("an invoice number followed by a space and digits is read with and without those digits, unless they form a date", () => {
  expect(listPossibleNumbers("ELM-2026-1 7")).toEqual(["ELM-2026-1", "ELM-2026-17"]);
  expect(listPossibleNumbers("ELM-2026-1 12/2026")).toEqual(["ELM-2026-1"]);
});
