/** Tests the build step that removes unused CSS rules from the portal. */
import { expect, it } from "@jest/globals";
import { dropUnusedRules } from "../../../scripts/build/unused-css.ts";

// biome-ignore lint/suspicious/noTemplateCurlyInString: it is the bundle's code
const CODE = 'h("a",{class:`card btn-${kind}`})';
const trim = (rule) => dropUnusedRules(`a{}${rule}`, CODE).slice(3);

it.each([
  ".card{top:0}",
  ".btn-danger:hover{top:0}",
  ".modal,.card>p{top:0}",
  ".card:not(.modal,.show){top:0}",
  "[data-bs-theme=dark]{--bs-a:0.5rem}",
  "@keyframes spin{50.5%{top:0}to{top:1px}}",
])("keeps the rule %s", (rule) => {
  expect(trim(rule)).toBe(rule);
});

it.each([
  [".modal{top:0}.card-body{top:0}.card{top:0}", ".card{top:0}"],
  [".card.show,.modal p{top:0}", ""],
  ["@media print{.modal{top:0}.card{top:0}}", "@media print{.card{top:0}}"],
])("drops the unused rules of %s", (rules, expected) => {
  expect(trim(rules)).toBe(expected);
});
