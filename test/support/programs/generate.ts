/**
 * Generates random programs whose results don't depend on the order in which they run. A round consists of a few
 * crowds. A crowd is a group of programs that start together and run the same steps, except for injected failures
 * ("accidents").
 */
import * as fc from "fast-check";

/** Steps on the program's own rows that use nothing but `tx`. */
const THROUGH_TX = [
  "insert",
  "insertLater",
  "update",
  "remove",
  "read",
  "readById",
  "readView",
  "changeInput",
  "changeInputLater",
  "changeContext",
  "changeTime",
  "readTenant",
  "publish",
  "schedule",
  "nest",
  "nestOwnContext",
  "nestStore",
  "nestAction",
  "nestOtherService",
  "saveModel",
  "updateModel",
];
/** Steps on documents that all programs share. */
const SHARED = ["count", "countLater", "deposit", "takeSeat", "takeSeatsInside"];
const OUTSIDE_TX = [
  "depositByAction",
  "depositByDatabase",
  "depositByClient",
  "compare",
  "changeInputBesideCall",
];
export const ACCIDENTS = [
  "duplicate",
  "duplicateCaught",
  "throw",
  "throwInside",
  "badUpdate",
  "forEach",
  "strayRead",
  "abort",
  "lockInBranches",
];
/** Steps that make a transaction's function run again, even in plain mode. */
const RETRY_STEPS = ["conflict", "failOnce"];

/** The ways to start a program. With `pure` and `group`, the library requires a function to use nothing but `tx`. */
const WAYS = [
  "pure",
  "group",
  "action",
  "job",
  "handler",
  "handler",
  "ordered",
  "siblings",
];

function listSteps(way) {
  const usesOnlyTx = way === "pure" || way === "group";
  // Sibling transactions share the `meta` and `locals` of one call, so changing those would depend on their order.
  const isPossible = (step) => way !== "siblings" || step !== "changeContext";
  return [
    ...THROUGH_TX.filter(isPossible),
    ...SHARED,
    ...(usesOnlyTx ? ["useLate"] : OUTSIDE_TX),
    // Only an ordered service guarantees which events were handled earlier.
    ...(way === "ordered" ? ["countEarlier"] : []),
  ];
}

const steps = (names) =>
  fc.array(fc.constantFrom(...names), { minLength: 1, maxLength: 4 });

const crowd = (way, usualSteps, accidents, size = fc.integer({ min: 2, max: 5 })) =>
  fc.record({
    way: fc.constant(way),
    size,
    steps: usualSteps,
    accidents: fc.array(
      fc.record({ member: fc.nat(), at: fc.nat(), step: fc.constantFrom(...accidents) }),
      { minLength: 1, maxLength: 2 },
    ),
  });

const mixedCrowd = fc
  .constantFrom(...WAYS)
  .chain((way) =>
    crowd(way, steps(listSteps(way)), [...ACCIDENTS, ...RETRY_STEPS, "read", "read"]),
  );

/**
 * A crowd that calls a writing action. That action commits separately in every run, so these programs have no steps
 * that force a second run.
 */
const callingCrowd = fc
  .constantFrom("action", "handler")
  .chain((way) =>
    crowd(
      way,
      steps(["insert", "read", "publish", "callWriter", "callWriter"]),
      ACCIDENTS,
    ),
  );

/**
 * A crowd whose functions take their steps from an iterator. After a failure, a second run must not commit the
 * remaining steps.
 */
const importingCrowd = crowd(
  "action",
  steps(["insert", "insert", "insertLater", "read", "publish", "nest"]),
  ["duplicate", "throw", "throwInside", "badUpdate", "strayRead", "lockInBranches"],
).map((generatedCrowd) => ({
  ...generatedCrowd,
  isIterator: true,
  accidents: generatedCrowd.accidents.slice(0, 1),
}));

/** A large crowd of calls that only write, so that they can share their commits. */
const rushCrowd = crowd(
  "action",
  steps(["insertLater", "publish", "changeInput"]).map((stepNames) => [
    ...new Set(stepNames),
    "countLater",
  ]),
  ["duplicate"],
  fc.integer({ min: 30, max: 50 }),
);

const toPrograms = (crowds) =>
  crowds.flatMap(({ way, size, steps, accidents, isIterator = false }, number) =>
    Array.from({ length: size }, (_, member) => {
      const memberSteps = [...steps];
      for (const { at, step } of accidents.filter(
        (accident) => accident.member % size === member,
      ))
        memberSteps.splice(at % (memberSteps.length + 1), 0, step);
      const input = { owner: `${number}.${member}`, amount: 7, lines: ["a", "b"] };
      return {
        way,
        input: { ...input, crowd: String(number), steps: memberSteps, isIterator },
      };
    }),
  );

export const rounds = fc.oneof(
  {
    weight: 5,
    arbitrary: fc
      .array(fc.oneof(mixedCrowd, mixedCrowd, mixedCrowd, callingCrowd, importingCrowd), {
        minLength: 1,
        maxLength: 4,
      })
      .map((crowds) => ({ programs: toPrograms(crowds), isRush: false })),
  },
  {
    weight: 1,
    arbitrary: rushCrowd.map((generatedCrowd) => ({
      programs: toPrograms([generatedCrowd]),
      isRush: true,
    })),
  },
);

/**
 * Builds programs that try each step separately, with failures that force a second run. Random generation would take
 * long to cover them all.
 */
export const everyStep = (way) => ({
  isRush: false,
  programs: toPrograms(
    [...listSteps(way), ...(way === "pure" || way === "group" ? [] : ["callWriter"])].map(
      (step) => ({
        way,
        size: 3,
        steps: [step.startsWith("read") ? "insert" : "publish", step],
        accidents: [
          ...(step === "callWriter" ? [] : [{ member: 1, at: 2, step: "conflict" }]),
          {
            member: 2,
            at: 2,
            step: /^(count|publish)/.test(step) ? "abort" : "duplicate",
          },
        ],
      }),
    ),
  ),
});
export const ALL_WAYS = [...new Set(WAYS)];
