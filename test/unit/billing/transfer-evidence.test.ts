/** Tests how the evidence in a bank transfer identifies its payer, and when a person has to decide. */
import { expect, it } from "@jest/globals";
import {
  type Evidence,
  identifyPayer,
  type MatchResult,
} from "../../../services/billing/bank-matching/evidence.ts";
import { listPossibleNumbers } from "../../../services/billing/bank-matching/mentions.ts";
import { PayerNames } from "../../../services/billing/bank-matching/payer-names.ts";

const [ann, bob, both] = [["ann"], ["bob"], ["ann", "bob"]];
const sure = { accountIds: ann, isSure: true };
const likely = { accountIds: ann, isSure: false };
const NO_EVIDENCE: Evidence = {
  reference: [],
  number: [],
  joinedNumber: [],
  iban: [],
  sender: [],
  text: [],
  amount: [],
};

it.each<[Partial<Evidence>, MatchResult]>([
  [{ reference: ann }, sure],
  [{ reference: ann, iban: bob, sender: bob, text: [bob], amount: bob }, likely],
  [{ reference: ann, text: [bob], amount: both }, sure],
  [{ reference: ann, text: [bob], amount: bob }, "conflict"],
  [{ number: ann, amount: both }, likely],
  [{ number: ann, amount: ann }, sure],
  [{ number: ann, sender: ann, amount: bob, joinedNumber: bob }, sure],
  [{ number: ann, iban: both, sender: bob }, likely],
  [{ number: ann, iban: bob }, "conflict"],
  [{ number: ann, sender: bob }, "conflict"],
  [{ number: ann, text: [ann, bob] }, "conflict"],
  [{ number: ann, amount: bob }, "conflict"],
  [{ number: ann, joinedNumber: bob, amount: both }, "conflict"],
  [{ iban: ann }, likely],
  [{ iban: ann, sender: bob }, "conflict"],
  [{ iban: ann, text: [bob] }, "conflict"],
  [{ iban: ann, amount: bob }, "conflict"],
  [{ iban: both, sender: bob, text: [ann] }, likely],
  [{ iban: both, amount: ann }, likely],
  [{ iban: both, sender: ann, amount: both }, "unknown"],
  [{ sender: ann, amount: ann }, "unknown"],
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
