/** Runs in a worker thread: a long password takes 0.4 s, and the lists' 57,000 words slow down every garbage collection. */
import { ZxcvbnFactory } from "@zxcvbn-ts/core";
import { adjacencyGraphs, dictionary } from "@zxcvbn-ts/language-common";

const zxcvbn = new ZxcvbnFactory({ dictionary, graphs: adjacencyGraphs });

/** From 0 to 4. @param known words that an attacker would try first */
export const scoreOf = (password: string, known: string[]): number =>
  zxcvbn.check(password, known).score;
