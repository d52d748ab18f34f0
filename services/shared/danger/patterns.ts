/**
 * Lists the danger patterns, which are combinations of concepts (word meanings) that may indicate a danger. A space
 * means "and", and a slash means "or", so `gas/sulphur smell` is gas or sulphur together with a smell. A pattern is
 * only evidence: the classifier learns a weight for it. A training example for one alternative (`gas smell`) therefore
 * also teaches the others (`sulphur smell`).
 */
import type { DANGERS } from "./kinds.ts";

const ELECTRICS = "socket/wire/power/meter/lamp";
const FALLING_OBJECTS = "masonry/above/ceiling/tree/railing/ice/piece";
const SOMEBODY = "person/we/calling";

export const DANGER_PATTERNS: Readonly<
  Record<(typeof DANGERS)[number], readonly string[]>
> = {
  gas: [
    "gas/sulphur smell",
    "gas hiss/leak/flow/gush/not-stop/room/cellar/way",
    "gas/monoxide alarm/ringing/ill/help",
    "gas/monoxide/meter pipe broken/burst/crack/hiss",
    "heater/appliance/meter/smell ill",
    "monoxide",
  ],
  fire: [
    "fire",
    "burn/smoke",
    "burnt smell",
    "fire/smoke/burn much/ill/help/fire/smoke",
    "alarm ringing",
  ],
  electricity: [
    "socket/wire/power/meter spark/burnt/hot/bare/smoke/fire/burn",
    `${ELECTRICS} water/wet/drip/gush/flood/spill/flow`,
    "wire loose/broken/fall/ajar",
    "shock",
    "spark",
  ],
  violence: [
    "assault",
    "threat",
    `weapon ${SOMEBODY}/intruder/threat/beating/way`,
    `beating ${SOMEBODY}/help`,
  ],
  medical: [
    "lifeless/not-breathe",
    "acute",
    "fallen",
    `injured/not-rise ${SOMEBODY}/fall/help/much`,
    "person lying not-move/not-work/help",
    "person collapse",
    "person calling help",
  ],
  trapped: [
    "trapped",
    "not-leave",
    "pinned person/we/body",
    "lift stuck",
    "person stuck room/cellar",
    `lift ${SOMEBODY} inside/stuck`,
    "lift inside/cabin not-open/not-move/stuck/help/calling/leave",
    `${SOMEBODY} inside/stuck door/lock/room/cellar not-open/stuck`,
  ],
  falling: [
    `${FALLING_OBJECTS} fall`,
    `${FALLING_OBJECTS} loose/not-hold`,
    `${FALLING_OBJECTS}/wall fall/loose/broken/crack way/entrance/person/help/soon/much`,
    "piece masonry way",
    "railing broken/burst",
    "ice",
    "caving",
    "fall soon",
  ],
  water: [
    "flood/spill",
    "gush",
    "pipe/heater/water/sewage burst",
    "water/sewage/pipe flow cellar",
    "water/sewage gush/flood/not-stop",
    "water/sewage/wet/flow/leak much/help",
    "water/sewage/drip/flow/leak ceiling/way/wall/floor/wet",
  ],
  entrance: [
    "entrance not-close/ajar/not-hold",
    "door/lock/way ajar/intruder",
    "entrance lock broken/not-work/intruder",
    "entrance broken/burst/intruder",
    "door/lock/key/room not-close",
  ],
};

/**
 * Patterns that count as a danger regardless of the classifier's score, if their words are close together. They are
 * needed because most training examples with a tap or a dryer are ordinary repairs. The classifier would therefore miss
 * water gushing from a tap, or smoke from a dryer.
 */
export const DECISIVE_PATTERNS: readonly string[] = [
  "gas leak/gush/hiss",
  "appliance/heater/battery/furniture/socket/wire burn/smoke",
  "burn smell",
  "lightning spark",
  "spill",
  "assault/fallen/lifeless",
  "water/hotWater gush",
  "water/hotWater/pipe leak much",
  "flood room/floor",
  "drip/leak/gush ceiling",
];
/**
 * Concepts that suggest a harmless reading, such as a past or hypothetical (`supposed`) event, or tobacco. In a
 * sentence with one of these concepts, DECISIVE_PATTERNS are ignored, and the classifier's score decides.
 */
export const DOUBT_CONCEPTS: readonly string[] =
  "past supposed tobacco food paper street surface".split(" ");
