/**
 * Checks that the schemas of events are compatible with the released schemas. During an upgrade, old and new nodes run
 * side by side, and queues contain old messages. So within one version of an event, a new node must accept every old
 * message, and an old node every new message. The only allowed change is therefore a new optional field. Any other
 * change needs a new version, with an upcaster that converts the old payload.
 */
import { canonicalJson } from "#backbone/basics";
import type { Contract, Version } from "#shared/contract";

/** The released schemas of one event type, as they are stored in `test/released/events/<event>.json`. */
export interface ReleasedEvent {
  eventType: string;
  owner: string;
  versions: Record<Version, Schema>;
}

export interface BreakingChange {
  eventType: string;
  version: string;
  /**
   * The path of the changed payload field, such as `/subject/id`. It is empty if the change concerns the whole payload
   * or event.
   */
  path: string;
  reason: string;
}

export type Schema = { [keyword: string]: unknown };

/** Returns the events of all contracts in the form in which their released schemas are stored. */
export function toReleasedEvents(contracts: readonly Contract[]): ReleasedEvent[] {
  return contracts.flatMap(({ service, events }) =>
    Object.entries(events).map(([eventType, def]) => {
      const versions = Object.entries(def.versions).map(
        ([version, { schema }]) => [version, JSON.parse(JSON.stringify(schema))] as const,
      );
      return {
        eventType,
        owner: service,
        versions: Object.fromEntries(versions) as ReleasedEvent["versions"],
      };
    }),
  );
}

/**
 * Returns the breaking changes to released events, such as a removed event, a removed version, or an incompatible
 * change within a version.
 */
export function findEventBreaks(
  released: readonly ReleasedEvent[],
  current: readonly ReleasedEvent[],
): BreakingChange[] {
  return released.flatMap((releasedEvent) => {
    const currentEvent = current.find(
      ({ eventType }) => eventType === releasedEvent.eventType,
    );
    const createBreak = (
      version: string,
      path: string,
      reason: string,
    ): BreakingChange => ({
      eventType: releasedEvent.eventType,
      version,
      path,
      reason,
    });
    if (!currentEvent) return [createBreak("", "", "the event was removed")];
    const breaks =
      currentEvent.owner === releasedEvent.owner
        ? []
        : [
            createBreak(
              "",
              "",
              `its owner changed from ${releasedEvent.owner} to ${currentEvent.owner}`,
            ),
          ];
    for (const [version, schema] of Object.entries(releasedEvent.versions)) {
      const currentSchema = currentEvent.versions[version as Version];
      if (!currentSchema)
        breaks.push(createBreak(version, "", "the version was removed"));
      else
        breaks.push(
          ...compareEventSchemas(schema, currentSchema, "").map(({ path, reason }) =>
            createBreak(version, path, reason),
          ),
        );
    }
    return breaks;
  });
}

/** Returns the versions of events that exist in the code but have not been released yet, such as "ticket.created v3". */
export function findUnreleasedVersions(
  released: readonly ReleasedEvent[],
  current: readonly ReleasedEvent[],
): string[] {
  return current.flatMap(({ eventType, versions }) => {
    const releasedVersions =
      released.find((event) => event.eventType === eventType)?.versions ?? {};
    return Object.keys(versions)
      .filter((version) => !(version in releasedVersions))
      .map((version) => `${eventType} ${version}`);
  });
}

export interface Difference {
  path: string;
  reason: string;
}

/** The JSON Schema keywords that describe a field without validating it. */
export const ANNOTATIONS = new Set([
  "description",
  "title",
  "examples",
  "default",
  "deprecated",
  "$comment",
]);
const STRUCTURAL_KEYWORDS = new Set([
  "properties",
  "required",
  "items",
  "anyOf",
  "enum",
  "const",
]);

export function compareEventSchemas(
  released: Schema,
  current: Schema,
  path: string,
): Difference[] {
  return [
    ...compareConstraints(released, current, path),
    ...compareChoices(released, current, path),
    ...compareFields(released, current, path),
    ...compareItems(released, current, path),
  ];
}

/**
 * Reports each changed constraint, such as `type`, `format`, a limit or a pattern. Even a looser constraint is a
 * breaking change, because an old node would reject the new values.
 */
function compareConstraints(
  released: Schema,
  current: Schema,
  path: string,
): Difference[] {
  const keywords = [
    ...new Set([...Object.keys(released), ...Object.keys(current)]),
  ].filter((keyword) => !ANNOTATIONS.has(keyword) && !STRUCTURAL_KEYWORDS.has(keyword));
  return keywords
    .filter(
      (keyword) =>
        toCanonicalJson(released[keyword]) !== toCanonicalJson(current[keyword]),
    )
    .map((keyword) => ({
      path,
      reason: `${keyword} changed from ${formatValue(released[keyword])} to ${formatValue(current[keyword])}`,
    }));
}

/**
 * Compares the allowed values that `enum`, `const` or `anyOf` list. Removing a value and adding a value are both
 * breaking changes.
 */
function compareChoices(released: Schema, current: Schema, path: string): Difference[] {
  const [before, after] = [listChoices(released), listChoices(current)];
  if (!before && !after) return [];
  if (!before || !after)
    return [
      {
        path,
        reason: before
          ? "its list of choices was removed"
          : "it was narrowed to a list of choices",
      },
    ];
  const removed = before.filter((choice) => !after.includes(choice));
  const added = after.filter((choice) => !before.includes(choice));
  return [
    ...removed.map((choice) => ({
      path,
      reason: `narrowed: ${choice} is no longer allowed`,
    })),
    ...added.map((choice) => ({
      path,
      reason: `widened: nodes of the previous release refuse ${choice}`,
    })),
  ];
}

function listChoices({
  anyOf,
  enum: values,
  const: constant,
}: Schema): string[] | undefined {
  if (Array.isArray(anyOf))
    return anyOf.flatMap(
      (branch: Schema) => listChoices(branch) ?? [toCanonicalJson(branch)],
    );
  if (Array.isArray(values)) return values.map((value) => JSON.stringify(value));
  return constant === undefined ? undefined : [JSON.stringify(constant)];
}

function compareFields(released: Schema, current: Schema, path: string): Difference[] {
  const [before, after] = [getFields(released), getFields(current)];
  const [requiredBefore, requiredAfter] = [
    getRequiredFields(released),
    getRequiredFields(current),
  ];
  const commonFields = Object.keys(before).filter((name) => name in after);
  return [
    ...Object.keys(before)
      .filter((name) => !(name in after))
      .map((name) => ({ path: `${path}/${name}`, reason: "the field was removed" })),
    ...requiredAfter
      .filter((name) => !requiredBefore.includes(name))
      .map((name) => ({
        path: `${path}/${name}`,
        reason:
          name in before ? "the field became required" : "a required field was added",
      })),
    ...requiredBefore
      .filter((name) => name in after && !requiredAfter.includes(name))
      .map((name) => ({
        path: `${path}/${name}`,
        reason: "the field is no longer required",
      })),
    ...commonFields.flatMap((name) =>
      compareEventSchemas(
        before[name] as Schema,
        after[name] as Schema,
        `${path}/${name}`,
      ),
    ),
  ];
}

export const getFields = ({ properties }: Schema): Record<string, Schema> =>
  (properties ?? {}) as Record<string, Schema>;
export const getRequiredFields = ({ required }: Schema): string[] =>
  (required ?? []) as string[];

function compareItems(
  { items: releasedItems }: Schema,
  { items: currentItems }: Schema,
  path: string,
): Difference[] {
  if (releasedItems && currentItems)
    return compareEventSchemas(
      releasedItems as Schema,
      currentItems as Schema,
      `${path}/*`,
    );
  return releasedItems || currentItems
    ? [
        {
          path: `${path}/*`,
          reason: releasedItems
            ? "the type of the items was removed"
            : "the items were narrowed to a type",
        },
      ]
    : [];
}

/**
 * Serializes a schema with sorted keys and without annotations such as `description`, so that schemas which validate
 * alike have the same text. TypeBox has two spellings for the pattern of a record's keys, depending on its version.
 */
const toCanonicalJson = (value: unknown): string =>
  canonicalJson(value, (key) => ANNOTATIONS.has(key)).replaceAll(
    String.raw`"^[\\s\\S]*$":`,
    '"^.*$":',
  );
export const formatValue = (value: unknown): string =>
  value === undefined ? "none" : toCanonicalJson(value);
