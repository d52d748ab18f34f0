/** Checks that the converter of an older event version must return the next version. */
import {
  olderVersion,
  oneOf,
  Type,
  versionedEvent,
} from "../../mixins/entries/contracts.ts";

const v1 = { guestName: Type.String() };
const v2 = { visitorName: Type.String() };
const v3 = { ...v2, gate: oneOf("north", "south"), tags: Type.Array(Type.String()) };
const fromV1 = olderVersion(v1, ({ guestName }) => ({ visitorName: guestName }));
const fromV2 = olderVersion(v2, (payload) => ({ ...payload, gate: "north", tags: [] }));
const keepsOldName = olderVersion(v1, (payload) => payload);

export const valid = versionedEvent([fromV1, fromV2], v3);
// @ts-expect-error: the last converter does not rename the field
export const lastIsWrong = versionedEvent([keepsOldName], v2);
// @ts-expect-error: the first converter does not rename the field
export const firstIsWrong = versionedEvent([keepsOldName, fromV2], v3);
// @ts-expect-error: a version is missing
export const skipsVersion = versionedEvent([fromV1], v3);
