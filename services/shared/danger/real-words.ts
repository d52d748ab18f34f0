/**
 * The beginnings of real words that look like a typing error of a danger word. A full stop ends a whole word.
 * `npm run triage:train -- --words` writes this file.
 */
export const REAL_WORDS: string = `
abfaell abfluess ablae abschiess abstechern abstehen abwaesser adder. aesen almight alright anfrass annal
annul annula antennae antwortest antwortte anwaelt anwahlt anwer arching arcking asst. aufgeruckt aufgerueckt
aufruck aufrueck aufsehen aufzuleg aufzureg ausgeloet ausgelot ausritt aussenstuer aussenstur awing baath.
bacon baeue baeumte baken balon bassin. battere bauel beamten beatmen beatn beeton. beken belt. beraten
berating beschadigst beschaedigst betaetig betatig beten bewegst bewohnter blackne blaes blazers blintze
blockend blod. bluet bluhtet blutest blutjung blutt bohrern boler boote. bowling brach bradst brainch
brandeis brandies brandiger brands brandt brandts brant. braue brauste breadth brennern brennst brent
brent. brenzelig breth briefkaest brockl brockle broeckl broeckle brooke. broschen brotchen buckelt buckt
buckte bucktet buech bugling buket busst. capet caret carpent carr. chargier concerte contact coper cornie
courtier crackd cring cylindr damas damme. darrin. daugher defecat deflect degres deris diebstaehl drech
drehte dribbel dribl drillend droehn drohe drohn drohne drohnen drohnte droning duenkel dunkle durchtrennst
einau einblau einbruech einbu einbuch einfaehrt einfahrst eingaeng eingebor einger eingeschossen einrech
entlauft entsorgst entweih entwich entwurzl entwurzle erlaubst erlaut erledigst erwischst expos facel
faces facet fackle faculty faehrst faellen faellst fahrstuehl fallig farther fecht feinster fernsehger
fernsehr fernsehre fernsehser fernster fester fiche finstre finstrer fischte flackre flashers flashies
flatt. fleiss flickwer flies. fontain frede freileg fremdge fremdhe funke funkeln funkern funktue fusse.
gardne gashaehn gatte. geaender geander geartet geehrt gefaehr gefar gefolgen gefruch gefuegt geheg gelobst
geloet gelogen gelot gelotst gepflogen geracht gerauch geroestet gerotet gerst geruech geruet geruh geruhst
gerut geruts geschlaen getank getrostet gewahrtet gewatet gewehrt geweiht gewet gewicht glimmst gluckre
gonne. granad granddad granddad. gras. gros. guerilla guerilla. gutar guter guter. haemmre haendle haengern
haengst hagen hal. halften hammre hande handel handele hangeln hangern hangig hangmen hangn heather heise
her. herzanfaell hesse hetaer heter hintertr his. hod. hooch. hoot. inces insect instal. intersectin
jauchze kabbel. kanalins kanals kaput. kellner kellre kessle kette kickend kidd. kistchen kittchen kittchen.
klappr klappre kline klingle klinike klinkte kniffe. knistre koksten kollabierst kosen kribbl kribble
kuechle kuehe kuehlschraenk laded lading laeufen laeufst laeut landend lantern lastern laten lateran
lathing lauen laufern laust leande leann. learned learning leavens leiht leistung lening leves liess.
liter liter. litte lizen lockend lockig lockre loessen. loesten longe loots. losse. lossen. losses. losunge
lotunge luftr machen machine machte magent mamma. manet markie massie masst. massv matress mes. mietein
mietern miniser ministr minster missling misusing miterin monier monter morch mordsch mortuar mosch motel
mousse. muetter muffing muffl muffle mumm. muter. nachar nachtbar nahbar nette nickend none. notaerzt
notfaell offence offende offenhe offenle offense overdoes overeat overheard padding pakett paneel. panne.
papptel pared parkde parkend parktet parteis partis pearson pensionaer pensionier perit peron pflastre
pfoten plaetschre plaette plate plate. platschre platt pocking poiti polle. poole. poop. porthole potholde
praesident pruegl pruegle prugle questin quetsch racet racher raeucher raket rapped. rassen. rastest
rate. ratet raubueberfaell rauslaess readying reder redner reenf regent regier regnest reing reining
renner rennt. renter reparierst riffle. rigel ringfing ringling rinsing rippled rise. risen. risking
rolland rom. roten. rotzten rubbe rubbel rubbele ruble ruble. ruckl ruckmel ruehrst russl rust. rustend
rustled saeft saeufst sag. sandkaesten scarfed scarred. schaden schafen schakel schaler schall schalster
schaltier schaltre schaltwer schank schanke schaukle schee schef scheiden scheisst schell schere scheul
schiebe schiess schiessen schiesser schiessst schif schimm schimml schimmle schindl schindle schisst
schlach schlaefen schlaegst schlaen schlaeuch schlafern schlaffen. schlaganfaell schlageri schlagst schlangt
schlaufen schlauh schleiss schleissen schlief schlif schliss schlissen schloess schluch schlueg schluessle
schlussl schlussle schmokr schneidern schneie schneien schnief scholz schor schoss schraenke schrankte
schreibe schreine schreite schrie schrief schrillst schulg schussl schutz schwaemm schwaen schwaenk schwefl
schwefle schwindl schwindle scram secre senor sep. servie shared shipsha shooing shored showier showr
shuttling sickre signed signing singeing singend singled singling smocking smokier soon. sortied sot.
spared spari sparkas sparkled sparkli spars speren sperrten spielplaetz spitz sprudle sprueng spuer spurs
spurst spurtend spurtes stahler staled. stauch steam stech steep. steeps. steigst stellplaetz sternch
steuerz stiegt stint stoecken stollen stollen. stolpre stolzen stoop. stopp. stoppeln stoppern stoppten
stram strangler strausse strecken streike stret stricke strie strikte striped. strippend stroemst stropped
strot stueckle stueckwe taete taeusch tarif. tasch taubne tauch tauen taufsch televisin theme there tinny.
toastier toechter tone. trampl trample trip. trockener tureen. uberfahrten uberfall ueberfahrten ueberfall
unblocked unkraeut unsae verbrauch verdruss vernebelst verrausch verriegl verriegle verruch vertag verteilter
vertraeg vorang vorhaeng vorjaehr wachen wachsten wackle wadding. waesser wagende wal. wals. wan. wane.
warding wascher washr wassr wassre watende wed. weds. weither weitr wen. wett. whitl wichen widow windw
wipe. wirr. wirre. wirsing wischern wischten woelbst zaeher zaher zahlre zerstoerst zerstorst ziegfel
ziegle zimmr zimmre zylindr багатшо багатьо басен батареиок батареєю безат березка блискавок болер брелко
булка вдират вдрают вдраєт вечірок вибат вибират вивісок вилізат вилізет вилізут вилізьт виліт вимикаюч
випадка випадна випасла випла випрала випхала виспала вистелен вити. витка витяжок витівка водіі. всотати
вівал відал відвабл відгурк віддер. відкрии відкриит відкритоі відкритті відкритті. відповідна відрива
відрити відриті відучува відчиненні. відчиненоі відшвар відіш вірами гаазі. гаррі. гоидалок голи. голкова
голлі. головка головна головча голоно голосино голосо гольова горбимо горбить гордимо гордить горлова
гормо горюимо гоіти гранатною графітні грибочк деревна деревном деревіі. дзвінк дзвінко дзвіночк довідок
довік довіл доріжок дорік дружбин дружн дружни електор заапл завалки завалуи завалюи заваляи завдали
завчали загорді загорні загорожу загоі загрі задил задимаи задимал задиміл заива заими заиня закива закин
закличн закоч закривка закривна закриит закриют закриєт закурит заливка заливна заливча залии залин залипла
залипли залипло замизка замизкан заминка замнут заміч заорі заплива заплила заплили заплило зарвали зарже
зарива зарит заріжте засмика засмикан застя засіч затал затинявс затинялас затинялос затискну затря зачинаит
защемл защіпок заірже злодіюи зупинни зупинок зупиняи зупиняит зіван кабміна кабміни кабміну кабміні
кабінка кабінки кабінку кабінці каппа. катан каіна каіни каіну каіні кватир колок колонок конфок конфорок
корону коротаит коротун коротуну кортит личинок мангл маніт мекан милии. минулі нагрівна надом наділом
налом наруг невеличк недопаял недопл недопла недоспал неопал несправжн нечистост ніякого обгорне обгорні
обгрі обкра оборе оборі огородж освітил пакет паран паранд перебиит перевірок переит перекриит перекриют
перекриєт перекурит переливка переливна переливча переод переплива перерит плаваит плават плавен планков
плаунов побии побли побрили повал повии повнили повними повнити повік повірок погожу подавал подавл подал
подувал подівал пожен позвільн поклю поколію покоплю покою покрівел поліети полізти поліи полісти політаи
політси понии поранн пороз посколю постаріл постіл посудомили посудомити потліти потомком поцвірк поільн
поінь поіти приба прибора прибр прибре придавл призбир прира притягну проан проби пробиит пробл пробли
пробрив пробрит пробуит прова проводок провок провчис прогину прогону прогу проек прозвис проида проит
проки промоак прону пропасн пропахн прора прорв прорви прорвис просвис просмок проспан простяг протк
протрив протч протче проявис підвла підводок підгр підет підмест підоз підоп підор підпасл підпл підупал
підхвал підштоп підід підіз підіт підітк робит розар розбиит розпав розпалав рухат свердел сиріт сирітс
сирітст скриньок стахов стеллі. стрибка судомни сушарок таган таран товплят тонне. тріин усередн усередни
хвірток хлопчичк холодін холон часин чоловічк шалик шашличк швиде індикатр
`;
