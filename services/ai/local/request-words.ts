/**
 * The keywords that determine the category of a resident's request to a tradesperson, and the questions that
 * tradespeople typically ask about a request. In the keywords, `*` stands for any letters.
 */

/**
 * The keywords for activities, by category. An activity takes precedence over the object that it concerns. For example,
 * "clean the windows" is a request for cleaning, not for building work.
 */
export const DEEDS: Readonly<Record<string, string>> = {
  painting: `
    paint* | wallpaper* | varnish*
    streich* | gestrichen | anstrich* | maler* | tapezier* | tapete* | lackier*
    фарбув* | пофарбув* | малюва* | шпалер* | побіли*`,
  cleaning: `
    clean* | wash* | wipe* | vacuum* | tidy* | ironing
    putz* | geputzt | reinig* | gereinigt | wasch* | saug* | bügel*
    прибир* | прибра* | мити | миття | помити | вимити | чистк* | почистити | прасув*`,
  gardening: `
    garden* | lawn* | hedge* | mow* | prune* | plant | plants | weeding
    garten* | rasen* | hecke* | mähen | pflanz* | unkraut | baum | bäume | balkonpflanz*
    сад | саду | садів* | газон* | косити | живопліт* | рослин* | дерев* | бурян*`,
  moving: `
    move | moving | carry* | transport* | van | removal | haul* | piano
    umzug* | umzieh* | transport* | tragen | schleppen | möbeltransport* | sperrmüll | klavier
    переїзд* | перевез* | перевіз* | перенес* | вантаж* | піаніно`,
  care: `
    babysit* | nanny | childcare | caregiver* | elderly care | dog walk* | pet | pets | look after*
    babysitt* | kinderbetreu* | betreuung* | pflege* | senior* | gassi | haustier*
    нянь* | няня | догляд* | доглян* | вигул* | посидіти`,
  lessons: `
    lesson* | tutor* | teach* | homework | learn*
    nachhilfe* | unterricht* | lehrer* | hausaufgabe* | lernen
    урок* | репетитор* | навч* | вчител* | домашн* завдан*`,
};

const plumbing = `
    water | leak* | pipe* | tap | faucet* | drain* | toilet* | sink | shower | flood* | sewage | clog*
    wasser | *wasserhahn | *rohr | *rohre | rohrbruch | *rohrbruch | abfluss* | toilette* | waschbecken | spüle | dusche | tropf*
    undicht* | verstopf* | wasserschaden | wasserfleck* | überschwemm* | klo
    вода | води | воду | водою | воді | водопров* | труб* | кран | крана | крані | туалет* | унітаз* | душ | душі | раковин* | каналізац*
    протіка* | протікл* | тече | капає | засміч* | затоп* | залив*
    bath | bathtub | basin | washbasin | cistern | flush* | loo | plughole | drip* | blocked | water pressure | stopcock | plumb*
    *spülung | spülkasten | badewanne | wanne | wc | siphon | armatur* | wasserdruck | abwasser* | duschkopf | klempner
    ванна | ванну | бачок | бачк* | змішувач* | умивальник* | мийк* | сифон* | стояк* | напір | напору | підтіка* | злив* | сантехн*`;
const electrical = `
    electric* | power | socket* | outlet* | fuse* | spark* | light* | lamp* | wiring | wire* | short circuit
    strom | strom* | elektri* | steckdose* | sicherung* | licht | lampe* | beleuchtung | kurzschluss | funken | kabel*
    світло | світла | світлом | електр* | розетк* | лампочк* | лампа | лампи | щиток | щитк* | струм* | проводк* | іскр* | дріт
    bulb* | switch | breaker* | floodlight* | dark | motion sensor
    *birne | *birnen | *lampe | *licht | *leuchte | *schalter | bewegungsmelder | dunkel | *beleuchtung
    вимикач* | автомат | вибива* | ліхтар* | освітлен* | темно | напруг* | пробки`;
const heating = `
    heat* | radiator* | boiler* | cold | thermostat* | furnace | warm
    heiz* | *heizung | *heizkörper | therme | kessel | kalt* | warmwasser
    опален* | батаре* | радіатор* | котел | котла | бойлер* | холодн* | тепл*
    hot water | lukewarm | underfloor
    *therme | thermostat* | entlüft* | lauwarm | warmes wasser
    гаряч* вод* | колонк* | термостат* | рушникосушар*`;
const appliance = `
    oven | stove | fridge | refrigerator | dishwasher | washing machine | dryer | hood
    herd | backofen | kühlschrank* | waschmaschine* | spülmaschine* | geschirrspüler* | wäschetrockner
    плита | плити | духовк* | холодильник* | пральн* машин* | посудомий*
    washer | cooker | hob | freezer | microwave | extractor | tumble*
    *herd | herdplatte* | kochfeld* | ofen | trockner* | dunstabzug* | gefrier* | mikrowelle*
    плиті | плиту | конфорк* | витяжк* | пралк* | сушарк* | морозил* | мікрохвильов*`;
const structural = `
    crack* | wall* | ceiling* | roof | window* | floor* | balcony | mould | mold | door*
    riss | risse | wand | wände | decke | dach | fenster* | boden | stufe* | balkon* | schimmel* | tür | türen | *tür
    стіна | стіни | стіні | стел* | дах | даху | вікн* | сходинк* | балкон* | цвіл* | пліснява | двер* | тріщин*
    damp | draught* | draft* | tile* | plaster | gutter* | blind | blinds | shutter* | hinge* | handrail* | railing* | fence
    rollladen* | rolladen* | rollläden | jalousie* | fliese* | feucht* | *fenster | *geländer | dachrinne* | fassade* | parkett | laminat | zaun | zieht
    грибок | грибк* | плитк* | штукатурк* | фасад* | протяг | перил* | ринв* | паркан* | сиріст* | волог*`;
const security = `
    lock | locks | locked | key | keys | break in | breakin | burglar* | stolen | theft | alarm* | intercom | stranger*
    schloss | schlüssel* | einbruch* | einbrech* | eingebrochen | diebstahl | gestohlen | sprechanlage | rauchmelder*
    замок | замка | замк* | ключ | ключі | ключа | злом* | крад* | вкра* | домофон* | сигналізац*
    fob* | keycard* | doorbell | buzzer | cctv | camera* | smoke alarm* | smoke detector* | vandal*
    *schlüssel | *schloss | klingel* | türöffner | gegensprechanlage | kamera* | fremde*
    камер* | дзвінок | чип* | брелок* | сторонн* | датчик* диму`;
/**
 * The keywords for objects, such as "tap" or "socket", by category. They decide the category if the request names no
 * activity.
 */
export const SUBJECTS = {
  plumbing,
  electrical,
  heating,
  appliance,
  structural,
  security,
} as Record<string, string>;

export type Language = "en" | "de" | "uk";

/** For each category, the question that a tradesperson needs answered before they can quote a price. */
export const QUESTIONS: Readonly<Record<string, Readonly<Record<Language, string>>>> = {
  plumbing: {
    en: "Can the water be turned off there?",
    de: "Lässt sich das Wasser dort abstellen?",
    uk: "Чи можна там перекрити воду?",
  },
  electrical: {
    en: "Is it one place that has no power, or the whole flat?",
    de: "Ist eine Stelle ohne Strom oder die ganze Wohnung?",
    uk: "Струму немає в одному місці чи в усій квартирі?",
  },
  heating: {
    en: "Is it one radiator, or all of them?",
    de: "Ist es ein Heizkörper oder sind es alle?",
    uk: "Це одна батарея чи всі?",
  },
  appliance: {
    en: "Which make and model is it?",
    de: "Welche Marke und welches Modell?",
    uk: "Яка марка й модель?",
  },
  structural: {
    en: "What is it made of, and how can it be reached?",
    de: "Woraus ist es, und wie kommt man heran?",
    uk: "З чого це зроблено і як туди дістатися?",
  },
  security: {
    en: "Is somebody locked out, or can the door still be closed?",
    de: "Ist jemand ausgesperrt, oder lässt sich die Tür noch schließen?",
    uk: "Хтось не може зайти, чи двері ще зачиняються?",
  },
  painting: {
    en: "Who brings the paint, and is there furniture in the way?",
    de: "Wer bringt die Farbe mit, und stehen Möbel im Weg?",
    uk: "Хто привозить фарбу і чи заважають меблі?",
  },
  cleaning: {
    en: "Are cleaning things there, and is it once or every week?",
    de: "Ist Putzzeug da, und soll es einmal sein oder jede Woche?",
    uk: "Чи є засоби для прибирання і чи це один раз, чи щотижня?",
  },
  gardening: {
    en: "Are tools there, and who takes the cuttings away?",
    de: "Ist Werkzeug da, und wer nimmt den Grünschnitt mit?",
    uk: "Чи є інструменти і хто вивезе зрізане?",
  },
  moving: {
    en: "From which floor to which, and is there a lift?",
    de: "Von welchem Stock in welchen, und gibt es einen Aufzug?",
    uk: "З якого поверху на який і чи є ліфт?",
  },
  care: {
    en: "Who is to be looked after, and what is important to them?",
    de: "Wer soll betreut werden, und was ist dabei wichtig?",
    uk: "За ким доглядати і що при цьому важливо?",
  },
  lessons: {
    en: "Which subject, and at which level?",
    de: "Welches Fach und welche Stufe?",
    uk: "Який предмет і який рівень?",
  },
};
/** The question that is suggested if a request names no quantity. */
export const HOW_MUCH: Readonly<Record<Language, string>> = {
  en: "How much is it: rooms, pieces, square metres?",
  de: "Wie viel ist es: Zimmer, Stück, Quadratmeter?",
  uk: "Скільки цього: кімнат, штук, квадратних метрів?",
};
/** The question that is suggested if a request names no day or time. */
export const WHEN: Readonly<Record<Language, string>> = {
  en: "Which days and hours would suit you?",
  de: "Welche Tage und Uhrzeiten passen?",
  uk: "Які дні та години вам підходять?",
};

/** Words that show that a request names a quantity. */
export const AMOUNTS = `
    one | two | three | four | five | six | seven | eight | nine | ten | whole
    ein | eine | einen | zwei | drei | vier | fünf | sechs | sieben | acht | neun | zehn | ganze*
    один | одна | одне | дві | два | три | чотири | п'ять | шість | сім | вісім | дев'ять | десять | вся | всю | весь`;
/** Words that show that a request names a day or time. */
export const TIMES = `
    today | tomorrow | tonight | weekend | morning | afternoon | evening | monday | tuesday | wednesday | thursday | friday
    saturday | sunday | urgent* | now | next week | january | february | march | april | june | july | august | september
    october | november | december
    heute | morgen | wochenende* | vormittag* | nachmittag* | abend* | montag* | dienstag* | mittwoch* | donnerstag* | freitag*
    samstag* | sonntag* | dringend* | sofort | nächste woche | januar | februar | märz | juni | juli | oktober | dezember
    сьогодні | завтра | вихідн* | зранку | вранці | ввечері | увечері | понеділ* | вівтор* | серед* | четвер* | п'ятниц* | субот*
    неділ* | терміново | зараз | наступн* тижн*`;
