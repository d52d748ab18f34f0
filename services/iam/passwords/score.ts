/**
 * Scores passwords with zxcvbn. This module runs in a worker thread, because a long password takes 0.4 s, and because
 * the 57,000 dictionary words would slow down the main thread's garbage collection.
 */
import { ZxcvbnFactory } from "@zxcvbn-ts/core";
import { adjacencyGraphs, dictionary } from "@zxcvbn-ts/language-common";

const zxcvbn = new ZxcvbnFactory({ dictionary, graphs: adjacencyGraphs });

/**
 * Returns the password's strength, from 0 (weakest) to 4.
 * @param userWords words that an attacker would try first, such as the user's name
 */
export const scorePassword = (password: string, userWords: string[]): number =>
  zxcvbn.check(password, userWords).score;
