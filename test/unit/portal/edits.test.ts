/** Tests what stays in a form when the user has typed on during a submit. */
import { expect, it } from "@jest/globals";
import { type Edits, subtractEdits } from "../../../portal/ui/edits.ts";

const toEdits = (body: string, ...ticked: string[]): Edits =>
  new Map([
    ["body", { value: body, base: "" }],
    ...ticked.map((key) => [key, { value: "true", base: "false" }] as const),
  ]);

it.each([
  [["toFormer=yes"], ["toFormer=yes"], []],
  [[], ["toFormer=yes"], ["toFormer=yes"]],
  [["toFormer=no"], ["toFormer=no"], ["toFormer=no"]],
  [["internal=on"], ["internal=on"], ["internal=on"]],
])("after a reply with %j, the choices %j leave %j for the next", (sent, shown, left) => {
  expect(
    subtractEdits(toEdits("Yes. She is away.", ...shown), toEdits("Yes.", ...sent)),
  ).toEqual(toEdits("She is away.", ...left));
});
