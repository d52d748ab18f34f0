/** Tests that access ends with its reason, in more random histories than test/e2e/residency/access-histories.test.ts. */
import { testHistories } from "../support/access-histories/play.ts";

await testHistories(2, 30);
