import { api } from "../client.js";
import { html } from "../lit-html.js";
import { drawQueues } from "../sections.js";

export const queues = async () => html`<h1>Queues</h1>
  <p class="hint">Retry queues and parked.dlq need no consumer: their messages wait for a delay or for a person.</p>
  ${drawQueues(await api("GET", "/queues"), true)}`;
