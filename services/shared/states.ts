/**
 * Describes state machines as tables of transitions. The domain models, the contracts and the diagrams in the
 * documentation all use these tables.
 */

export interface StateMachine<S extends string = string> {
  /** The states in which a new object can start. */
  readonly initial: readonly S[];
  /** For each state, the states that may follow it. An empty list means that the state is final. */
  readonly steps: Readonly<Record<S, readonly S[]>>;
}

export type StateOf<M> = M extends StateMachine<infer S> ? S : never;

/**
 * Declares a state machine by its initial states and its transitions.
 * @example stateMachine(["open"], { open: ["closed"], closed: [] })
 */
export const stateMachine = <const S extends string>(
  initial: readonly NoInfer<S>[],
  steps: Readonly<Record<S, readonly NoInfer<S>[]>>,
): StateMachine<S> => ({ initial, steps });

/**
 * Returns the end of the error message for a forbidden transition, such as "it can become: closed".
 * @param allowedStates the states to which this caller may move the object from the state `from`
 */
export function legalText<S extends string>(
  machine: StateMachine<S>,
  from: S,
  allowedStates: readonly S[],
): string {
  if (allowedStates.length > 0) return `it can become: ${allowedStates.join(", ")}`;
  const nextStates = machine.steps[from];
  return nextStates.length === 0
    ? "this is final"
    : `only others can change it, to: ${nextStates.join(", ")}`;
}

/** Returns the source of a Mermaid diagram of the state machine. */
export function stateDiagram({ initial, steps }: StateMachine): string {
  const lines = Object.entries(steps).flatMap(([from, to]) =>
    to.length === 0 ? [`${from} --> [*]`] : to.map((next) => `${from} --> ${next}`),
  );
  return [
    "stateDiagram-v2",
    ...initial.map((state) => `[*] --> ${state}`),
    ...lines,
  ].join("\n    ");
}
