/** Tests in random histories that access ends with its reason. Set `ACCESS_SEED` and `ACCESS_RUNS` to play others. */
import { testHistories } from "../../support/access-histories/play.ts";

await testHistories(1, 1);
