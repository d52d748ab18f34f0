/** Words that categorise tickets, in English, German and Ukrainian. `*` stands for any letters. */
import type { Danger } from "#shared/danger/kinds";

/** Objects and problems by category. */
export const CATEGORIES: Readonly<Record<string, string>> = {
  plumbing: `
    water | leak* | pipe* | tap | faucet* | drain* | toilet* | sink | shower | flood* | sewage | clog*
    wasser | *wasserhahn | *rohr | *rohre | rohrbruch | *rohrbruch | abfluss* | toilette* | waschbecken | spüle | dusche | tropf*
    undicht* | verstopf* | wasserschaden | wasserfleck* | überschwemm* | klo
    вода | води | воду | водою | воді | водопров* | труб* | кран | крана | крані | туалет* | унітаз* | душ | душі | раковин* | каналізац*
    протіка* | протікл* | тече | капає | засміч* | затоп* | залив*
    bath | bathtub | basin | washbasin | cistern | flush* | loo | plughole | drip* | blocked | water pressure | stopcock | plumb*
    *spülung | spülkasten | badewanne | wanne | wc | siphon | armatur* | wasserdruck | abwasser* | duschkopf | klempner
    ванна | ванну | бачок | бачк* | змішувач* | умивальник* | мийк* | сифон* | стояк* | напір | напору | підтіка* | злив* | сантехн*`,
  electrical: `
    electric* | power | socket* | outlet* | fuse* | spark* | light* | lamp* | wiring | wire* | short circuit
    strom | strom* | elektri* | steckdose* | sicherung* | licht | lampe* | beleuchtung | kurzschluss | funken | kabel*
    світло | світла | світлом | електр* | розетк* | лампочк* | лампа | лампи | щиток | щитк* | струм* | проводк* | іскр* | дріт
    bulb* | switch | breaker* | floodlight* | dark | motion sensor
    *birne | *birnen | *lampe | *licht | *leuchte | *schalter | bewegungsmelder | dunkel | *beleuchtung
    вимикач* | автомат | вибива* | ліхтар* | освітлен* | темно | напруг* | пробки`,
  heating: `
    heat* | radiator* | boiler* | cold | thermostat* | furnace | warm
    heiz* | *heizung | *heizkörper | therme | kessel | kalt* | warmwasser
    опален* | батаре* | радіатор* | котел | котла | бойлер* | холодн* | тепл*
    hot water | lukewarm | underfloor
    *therme | thermostat* | entlüft* | lauwarm | warmes wasser
    гаряч* вод* | колонк* | термостат* | рушникосушар*`,
  elevator: `
    elevator* | lift | lifts
    aufzug* | aufzüge* | *aufzug | *aufzugs | fahrstuhl* | *fahrstuhl
    ліфт*`,
  appliance: `
    oven | stove | fridge | refrigerator | dishwasher | washing machine | dryer | hood
    herd | backofen | kühlschrank* | waschmaschine* | spülmaschine* | geschirrspüler* | wäschetrockner
    плита | плити | духовк* | холодильник* | пральн* машин* | посудомий*
    washer | cooker | hob | freezer | microwave | extractor | tumble*
    *herd | herdplatte* | kochfeld* | ofen | trockner* | dunstabzug* | gefrier* | mikrowelle*
    плиті | плиту | конфорк* | витяжк* | пралк* | сушарк* | морозил* | мікрохвильов*`,
  structural: `
    crack* | wall* | ceiling* | roof | window* | floor* | balcony | mould | mold | door*
    riss | risse | wand | wände | decke | dach | fenster* | boden | stufe* | balkon* | schimmel* | tür | türen | *tür
    стіна | стіни | стіні | стел* | дах | даху | вікн* | сходинк* | балкон* | цвіл* | пліснява | двер* | тріщин*
    damp | draught* | draft* | tile* | plaster | gutter* | blind | blinds | shutter* | hinge* | handrail* | railing* | fence
    rollladen* | rolladen* | rollläden | jalousie* | fliese* | feucht* | *fenster | *geländer | dachrinne* | fassade* | parkett | laminat | zaun | zieht
    грибок | грибк* | плитк* | штукатурк* | фасад* | протяг | перил* | ринв* | паркан* | сиріст* | волог*`,
  security: `
    lock | locks | locked | key | keys | break in | breakin | burglar* | stolen | theft | alarm* | intercom | stranger*
    schloss | schlüssel* | einbruch* | einbrech* | eingebrochen | diebstahl | gestohlen | sprechanlage | rauchmelder*
    замок | замка | замк* | ключ | ключі | ключа | злом* | крад* | вкра* | домофон* | сигналізац*
    fob* | keycard* | doorbell | buzzer | cctv | camera* | smoke alarm* | smoke detector* | vandal*
    *schlüssel | *schloss | klingel* | türöffner | gegensprechanlage | kamera* | fremde*
    камер* | дзвінок | чип* | брелок* | сторонн* | датчик* диму`,
  cleaning: `
    clean* | dirt* | trash | garbage | waste | rubbish | smell* | stink* | rat | rats | mice | cockroach*
    putz* | reinig* | schmutz* | müll* | abfall* | dreck* | stink* | gestank | geruch* | riech* | ratten | mäuse | kakerlak*
    прибир* | прибра* | бруд* | сміт* | сморід | смерд* | запах* | пацюк* | щур* | миші | тарган*
    bin | bins | litter | dumped | swept | sweep* | mopped | filthy | graffiti | leaves | snow | pigeon* | vomit | pest*
    *tonne | *tonnen | *müll | gewischt | geputzt | gefegt | gekehrt | gereinigt | laub | schnee | tauben* | ungeziefer | verschmutz*
    мили | помит* | миють | підміт* | підмет* | баки | баків | контейнер* | сніг* | листя | графіті | голуб* | клоп*`,
  noise: `
    noise* | noisy | tv | television | loud | music | party | parties | barking
    lärm* | lautstärke | fernseher | laut | laute | musik | ruhestörung | bellt | bellen
    шум* | стриба* | бігають діти | телевізор* | гучн* | музик* | вечірк* | гавка*
    drilling | stomping | shouting | screaming | howl* | barks | banging | racket | bass | quiet hours
    *lärm | krach | *trampel* | gebohrt | bohrt | bohren | feier* | geschrei | schreien | gebell | nachtruhe | party*
    свердл* | перфоратор* | крик* | крич* | галас* | тупот* | тупа* | грюка* | виє | тиш*`,
};

interface Urgency {
  category: string;
  words: string;
  /** Only if one of these is in the text too. */
  beside?: string;
}

/** Urgent, but no danger that raises a ticket by itself. The first match decides. */
export const URGENT: readonly Urgency[] = [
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
    // Any failure counts as danger together with these words.
    beside: `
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

/** The category of each danger. */
export const DANGER_CATEGORIES: Readonly<Record<Danger, string>> = {
  gas: "heating",
  fire: "security",
  electricity: "electrical",
  trapped: "elevator",
  falling: "structural",
  water: "plumbing",
  entrance: "security",
};

export const HIGH = `
    leak* | water coming | water running | no power | power outage | no light* | no hot water | broken | does not work | doesn't work | not working | out of order | stuck | elderly | baby | child*
    undicht* | tropft | wasser läuft | wasser strömt | wasser kommt | wasserschaden | leckt | *leck | stromausfall* | strom ausgefallen | strom ist ausgefallen | kein strom | kein licht | kein warmwasser | kein warmes wasser | kaputt* | defekt* | funktioniert nicht | geht nicht | außer betrieb | baby | säugling* | kind | kinder* | gebrechlich*
    протіка* | протікл* | тече | капає | немає світла | нема світла | зникло світло | немає електр* | нема електр* | зникла електр* | немає струму | відключ* світло | вимкн* світло | немає гарячої води | нема гарячої води | не працю* | зламан* | зламав* | зламал* | поламан* | поламав* | дитин* | немовля* | літн* люд*`;

/** Dangers that a text can deny. Missing water, power or heating is not a denial, but a problem. */
export const DENIABLE = `
    gas | fire | smoke | smell* | danger* | leak* | flood* | spark* | burning | burst*
    gas | gasgeruch* | geruch* | riech* | feuer | rauch* | brand | brandgeruch* | brennt | gefahr* | funken | leck* | überschwemm* | kurzschluss* | rohrbruch
    газ | газу | газом | запах* | пахне | дим | диму | димом | вогонь | вогню | пожеж* | горить | іскр* | небезпе* | протіка* | протікан* | загазован*`;
export const DENIALS = `
    no | not | without | never | isn't | is not | doesn't | don't | didn't
    kein* | nicht | ohne | weder
    не | немає | нема | без | жодн* | ні`;
/** Words that can stand between the denial and its object. */
export const FILLERS =
  "any | a | an | the | more | longer | of | like | sign* of | nach | mehr | von | der | die | ein* | anzeichen von | ніяк* | жодн* | ознак* | більше";
/** Denials that follow their object. */
export const DENIED_AFTER = `
    nicht vorhanden | ist nicht vorhanden | nicht feststellbar | nicht festgestellt | nicht wahrnehmbar | wurde nicht festgestellt
    немає | нема | не відчува* | відсутн* | не виявлен*`;
