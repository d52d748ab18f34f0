/**
 * Runs before each test file. It fails a test after an unexpected 5xx response, and records what the file has cost. It
 * imports nothing of the product, because a module that is already loaded would not see a test's mocks.
 */
import { runInThisContext } from "node:vm";
import { afterAll, afterEach, beforeEach, expect } from "@jest/globals";
import { beginTest, endTest, watchResponses } from "../server-errors.ts";
import { measureFile } from "./file-costs.ts";

// Jest gives a test a copy of the environment, which child processes don't inherit. A test that puts a fake program on
// the PATH would then run the real one.
process.env = runInThisContext("process.env");

beforeEach(beginTest);
afterEach(endTest);
afterAll(watchResponses());
afterAll(measureFile(expect.getState().testPath));
