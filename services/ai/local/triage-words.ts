/**
 * The English, German and Ukrainian keywords that determine a ticket's suggested priority. `*` stands for any letters.
 */
import type { Danger } from "#shared/danger/kinds";

interface UrgencyRule {
  category: string;
  words: string;
  /** If this is set, the rule applies only if the text also contains one of these words. */
  requiredContext?: string;
}

/**
 * Problems for which the priority `urgent` is suggested, such as having no water. Unlike a danger, they don't change
 * the ticket's priority automatically. The first matching rule decides the category.
 */
export const URGENT: readonly UrgencyRule[] = [
  {
    category: "plumbing",
    words:
      "no water | kein wasser | wasser ausgefallen | wasserausfall | немає води | нема води | зникла вода | відсутня вода",
  },
  {
    category: "heating",
    words: `
    no heat* | heating failure | heating failed | heating is out | without heating
    heizungsausfall* | heizung* ausgefallen | heizung* ist ausgefallen | heizung* fällt aus | keine heizung | kein* wärme | ohne heizung | ohne wärme
    немає опален* | нема опален* | без опален* | опален* немає | опален* нема | опален* не працю* | опален* зникл* | зникл* опален* | відсутн* опален* | немає тепла | нема тепла`,
  },
  {
    category: "heating",
    words: `
    heating does not work | heating doesn't work | heating not working | heating is not working | heating is broken | heating broken
    boiler is broken | boiler broken | cold radiator* | radiator* cold | radiator* are cold | radiator* stay* cold
    heizung* kaputt | heizung* defekt | heizung* ist kaputt | heizung* ist defekt | heizung* geht nicht | heizung* funktioniert nicht
    heizung* bleibt kalt | heizung* ist kalt | heizkörper kalt | heizkörper bleib* kalt | heizkörper sind kalt
    батаре* холодн* | холодн* батаре* | радіатор* холодн* | холодн* радіатор* | котел не працю* | опален* зламал*`,
    // A broken heating is urgent only if the text also mentions cold weather.
    requiredContext: `
    winter | freezing | frost | minus | ice cold
    winter* | frost* | eiskalt* | minusgrade* | erfrier* | frier*
    зима | зимою | взимку | мороз* | мінус | замерза* | крижан*`,
  },
  {
    category: "security",
    words:
      "break in | breakin | burglar* | einbruch | einbrecher* | eingebrochen | злом | злам* двер* | грабі*",
  },
  {
    category: "other",
    words:
      "emergency | danger* | notfall* | gefahr* | lebensgefahr* | небезпе* | аварі* | надзвичайн*",
  },
];

/** The ticket category that is suggested for each kind of danger. */
export const DANGER_CATEGORIES: Readonly<Record<Danger, string>> = {
  gas: "heating",
  fire: "security",
  electricity: "electrical",
  violence: "security",
  medical: "other",
  other: "other",
  trapped: "elevator",
  falling: "structural",
  water: "plumbing",
  entrance: "security",
};

/** Keywords for which the priority `high` is suggested, unless the ticket is urgent. */
export const HIGH = `
    leak* | water coming | water running | no power | power outage | no light* | no hot water | broken | does not work | doesn't work | not working | out of order | stuck | elderly | baby | child*
    undicht* | tropft | wasser läuft | wasser strömt | wasser kommt | wasserschaden | leckt | *leck | stromausfall* | strom ausgefallen | strom ist ausgefallen | kein strom | kein licht | kein warmwasser | kein warmes wasser | kaputt* | defekt* | funktioniert nicht | geht nicht | außer betrieb | baby | säugling* | kind | kinder* | gebrechlich*
    протіка* | протікл* | тече | капає | немає світла | нема світла | зникло світло | немає електр* | нема електр* | зникла електр* | немає струму | відключ* світло | вимкн* світло | немає гарячої води | нема гарячої води | не працю* | зламан* | зламав* | зламал* | поламан* | поламав* | дитин* | немовля* | літн* люд*`;

/**
 * Words for dangers that are ignored if the text negates them, as in "no smell of gas". Water, power and heating are
 * not listed, because "no water" reports a problem.
 */
export const DENIABLE = `
    gas | fire | smoke | smell* | danger* | leak* | flood* | spark* | burning | burst*
    gas | gasgeruch* | geruch* | riech* | feuer | rauch* | brand | brandgeruch* | brennt | gefahr* | funken | leck* | überschwemm* | kurzschluss* | rohrbruch
    газ | газу | газом | запах* | пахне | дим | диму | димом | вогонь | вогню | пожеж* | горить | іскр* | небезпе* | протіка* | протікан* | загазован*`;
/** Negations that stand before the negated word, such as "no" in "no smoke". */
export const DENIALS = `
    no | not | without | never | isn't | is not | doesn't | don't | didn't
    kein* | nicht | ohne | weder
    не | немає | нема | без | жодн* | ні`;
/** Words that can stand between a negation and the negated word, such as "sign of" in "no sign of smoke". */
export const FILLERS =
  "any | a | an | the | more | longer | of | like | sign* of | nach | mehr | von | der | die | ein* | anzeichen von | ніяк* | жодн* | ознак* | більше";
/**
 * German and Ukrainian negations that follow the negated word, as in "Rauch nicht feststellbar" (no smoke detectable).
 */
export const DENIED_AFTER = `
    nicht vorhanden | ist nicht vorhanden | nicht feststellbar | nicht festgestellt | nicht wahrnehmbar | wurde nicht festgestellt
    немає | нема | не відчува* | відсутн* | не виявлен*`;
