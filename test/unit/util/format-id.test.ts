/** Tests that formatId ignores JSON values that can't be ids. */
import { expect, it } from "@jest/globals";
import { formatId } from "../../../mixins/base/util/values/ids.ts";

it.each(['{"toString":1}', '[{"toString":1}]', "{}", "null", "true"])(
  "formatId returns undefined for the JSON value %s",
  (json) => expect(formatId(JSON.parse(json))).toBeUndefined(),
);
