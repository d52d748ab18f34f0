/**
 * Simulates the archiver of one service, which stores each message of the dead-letter queue in the database and then
 * acks it.
 */
import { deadLetterQueueName } from "#backbone/operations";
import { toDeliveredEvent } from "./consumer.ts";
import type { Action, Caller } from "./network.ts";
import type { World } from "./world.ts";

export class SimArchiver implements Caller {
  incarnation = 0;
  isUp = true;
  isFrozen = false;
  readonly #world: World;
  readonly #service: string;
  #isBusy = false;

  constructor(world: World, service: string) {
    this.#world = world;
    this.#service = service;
  }

  get pendingWork(): string | undefined {
    return this.#isBusy ? `the archiver of ${this.#service} is at work` : undefined;
  }

  actions(): Action[] {
    const { broker } = this.#world;
    const actions: Action[] = [];
    const [firstMessage] = broker.queue(deadLetterQueueName(this.#service));
    if (firstMessage && !this.#isBusy)
      actions.push({ name: "archive", weight: 3, run: () => this.#archive() });
    if (this.#isBusy)
      actions.push({
        name: "kill archiver",
        weight: 1,
        isFault: true,
        run: () => this.#crash(),
      });
    return actions;
  }

  #archive(): void {
    const { broker, network, services } = this.#world;
    const queue = deadLetterQueueName(this.#service);
    const [queued] = broker.queue(queue);
    if (!queued) return;
    this.#isBusy = true;
    const setIdle = (): void => {
      this.#isBusy = false;
    };
    network.request(
      this,
      () => services.archive(this.#service, toDeliveredEvent(queued.message)),
      () => {
        broker.remove(queue, queued);
        setIdle();
      },
      setIdle,
    );
  }

  #crash(): void {
    this.incarnation++;
    this.#isBusy = false;
  }
}
