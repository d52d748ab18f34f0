/** Written by `npm run triage:train`. `model.ts` explains the numbers. */
export const WEIGHTS: string = `
!electricity 1 -4 2 38 3 -3 4 -4 5 -7 6 -3 7 -2 9 -2 11 -3 12 -4 13 -3 14 -4 16 4
!electricity+ajar 2 5 6 -2
!electricity+appliance 2 7
!electricity+bare 2 6 8 -3
!electricity+basin 2 7 5 2 7 -5
!electricity+broken 1 -2 2 5 8 -2
!electricity+burnt 2 6 8 -3
!electricity+ceiling 2 9 4 2 5 -4 8 -2
!electricity+cellar 1 2 2 10 4 -2 8 -2
!electricity+door 2 3 8 -2 15 4
!electricity+drip 2 6 7 -2 8 -2
!electricity+fire 1 -3 2 5 16 -2
!electricity+fitting 2 3
!electricity+flood 2 7 5 -3 8 -2
!electricity+floor 2 -9 7 -2 10 4 15 12 16 -2
!electricity+flow 2 9 5 -3 7 -2 8 -2
!electricity+gas 0 4 2 -5 11 6
!electricity+gush 0 3 2 -4 5 -4 7 -2 8 11
!electricity+heater 1 2 9 3
!electricity+hot 1 2 2 3 8 -3
!electricity+key 2 3 13 -2
!electricity+lamp 2 21 5 -4 7 -2 8 -8
!electricity+lift 2 -4 10 5
!electricity+loose 2 -2 8 10
!electricity+meter 1 -2 2 -6 5 -2 7 12 8 5 16 -2
!electricity+much 1 3 2 -3
!electricity+noise 1 3 2 -8 8 4 15 4
!electricity+open 5 2 7 -2
!electricity+person 4 -3 15 12 16 -2
!electricity+pipe 2 -4 9 7
!electricity+power 0 3 2 -3 5 -4 7 -2 8 10
!electricity+railing 2 2
!electricity+room 5 -4 8 5
!electricity+routine 2 -4 10 5
!electricity+shock 2 19 7 -3 8 -2 10 2 11 -3 13 -2
!electricity+smell 2 8 8 -2
!electricity+smoke 1 -2 2 4
!electricity+socket 1 -3 2 21 5 -2 7 -2 8 -6
!electricity+spark 0 -2 1 -2 2 6 3 -2 7 -2 8 -4 10 -2 12 -2 13 -2 14 -2 15 4 16 9
!electricity+squeak 2 2
!electricity+stuck 2 6
!electricity+touch 2 5
!electricity+wall 2 8 4 -3 8 -2
!electricity+water 2 10 5 -3 7 3 8 -3
!electricity+way 2 2 4 -3 8 6
!electricity+we 2 12 4 -3 6 -2 8 -2 10 3
!electricity+wet 2 6 8 -2
!electricity+wire 2 10 4 -4 8 5
!electricity:0 1 -7 2 33 8 -9 9 -2 14 -2 16 -3
!electricity:1 0 2 2 17 5 -10 7 4 8 3 12 -2 16 -2
!electricity:2 2 7 4 -8 6 -2 8 12
!electricity:3 0 -2 2 32 3 -2 5 -2 7 -5 8 -4 9 -2 10 3 11 -6 12 -2 13 -3 15 -2 16 -2
!electricity:4 0 -3 1 -2 2 11 3 -2 5 -2 6 -2 7 -3 8 -5 10 -2 12 -3 13 -2 14 -3 15 5 16 11
!entrance 0 -3 1 -3 3 -3 4 -4 5 -3 6 20 7 -3 9 -3 12 5 13 -5 14 6 16 -3
!entrance+above 12 3
!entrance+ajar 2 2 6 10 12 -3
!entrance+appliance 6 -2 11 6 12 -2
!entrance+blocked 6 4 12 -2
!entrance+broken 4 -3 6 4 8 2 12 -5 13 -2 14 13
!entrance+burst 6 2
!entrance+cellar 3 4 12 -2
!entrance+close 6 4 13 -2
!entrance+cold 12 2
!entrance+dirt 6 -5 14 6
!entrance+door 10 4 12 9 13 -3 15 -2
!entrance+entrance 4 -2 6 13 12 -8 13 -2 14 8 15 2
!entrance+fall 6 2
!entrance+fitting 6 -2 12 4
!entrance+intruder 6 17 12 -4 13 -3 14 -2 15 -2
!entrance+key 6 2 13 -2
!entrance+lamp 6 -3 8 7
!entrance+lift 6 -3 10 15 12 -8
!entrance+lock 3 -3 6 14 13 -3
!entrance+loose 4 3 6 -2
!entrance+masonry 4 -5 6 8 12 -2
!entrance+noise 6 -6 15 9
!entrance+not-close 3 -2 5 -2 6 9 8 -2 9 -2 10 2 12 8 13 -2 14 -2 16 -2
!entrance+not-hold 6 2
!entrance+not-leave 6 4 12 -3
!entrance+not-open 6 4
!entrance+not-work 12 7 13 -2
!entrance+open 4 -2 6 8 12 -2 14 -2
!entrance+person 6 2 12 2
!entrance+room 3 -3 6 6 10 -2 11 -2 12 14
!entrance+tree 4 3 6 -2
!entrance+way 2 3 6 6 15 -2
!entrance+we 2 3 3 3 15 -2
!entrance+wire 2 4 6 -2
!entrance:0 6 26 11 -2 12 -11 13 -3 14 -2 15 5 16 -2
!entrance:1 2 3 6 29 8 -2 11 -2 12 -8 13 -4 14 -2 15 -3
!entrance:2 6 16 13 -3 14 -3
!entrance:3 4 -4 6 7 7 -2 8 4 12 -7 13 -3 14 17 15 -2
!entrance:4 0 -2 1 -2 2 -2 3 -3 4 -2 5 -2 6 11 7 -2 8 -2 9 -2 10 4 12 15 13 -3 14 -2 15 -3 16 -3
!falling 0 -2 1 -2 3 -2 4 25 7 -2 8 -3 9 -2 10 -2 13 -3 15 -2 16 -3
!falling+above 4 13 12 -8 14 2
!falling+appliance 4 -4 11 8
!falling+blocked 4 -3 7 4
!falling+broken 4 4 6 6 12 -4
!falling+ceiling 2 2 4 12 7 -2 8 -2 12 -6
!falling+cellar 2 4
!falling+dirt 4 -6 6 -5 14 13
!falling+door 4 6 6 -4 12 -2 14 4
!falling+drip 4 -2 5 6 7 -3
!falling+entrance 4 8 6 5 12 -5
!falling+fall 4 10
!falling+floor 1 2 4 -5 5 4
!falling+heater 1 3 4 -2
!falling+ice 4 12 11 6 12 -2 14 -2 15 -2
!falling+loose 2 2 4 10 7 -2 8 -2 12 3 14 -2
!falling+masonry 6 3 12 11
!falling+much 4 5 5 3 12 -2
!falling+noise 4 -3 15 4
!falling+not-stop 4 -4 5 5
!falling+open 6 5 14 -3
!falling+person 2 3 4 -3 15 3
!falling+piece 4 7 12 -3
!falling+pipe 4 -4 5 5
!falling+railing 4 13 12 -4
!falling+room 4 -7 5 -2 12 14
!falling+smoke 1 3 4 -2
!falling+soon 4 2
!falling+spark 2 -6 4 8
!falling+squeak 4 2
!falling+tree 4 9 6 -2 12 -3
!falling+wall 2 2 5 3
!falling+water 4 -5 5 5
!falling+way 4 10 12 -2 14 -3
!falling+we 4 3 12 2 15 2
!falling+wire 2 12 4 -7 8 -2
!falling+work 4 -3 7 4
!falling:0 1 -2 2 -2 3 -2 4 19 5 -2 8 -2 11 -2 16 -2
!falling:1 0 -2 3 -2 4 17 6 -2 7 -3 8 -3 11 -2 12 5 13 -2 14 -2 15 -2 16 -2
!falling:2 4 13 6 4 8 -2 12 -8 14 -2
!falling:3 4 6
!falling:4 1 -2 2 -2 4 21 5 -2 6 -2 7 -2 8 -2 11 9 12 -4 13 -2 14 -3 15 -3 16 -2
!fire 0 -2 1 39 2 -2 3 -4 4 -4 5 -5 6 -3 7 -4 9 -4 10 -4 11 -2 12 -5 13 -2 15 -4 16 6
!fire+above 1 6 12 -2 14 9 16 -4
!fire+alarm 1 8 13 2 15 -2
!fire+appliance 1 8 11 4 16 -4
!fire+battery 13 12 16 -4
!fire+broken 2 3
!fire+burn 1 11 8 7 11 6 12 -2 14 -6 16 -3
!fire+burnt 1 11 14 -3
!fire+ceiling 1 5 4 -3
!fire+cellar 1 15 2 -2 11 -2 14 -2 16 -3
!fire+denied 1 -3 11 5 16 -2
!fire+dirt 1 22 14 -12 16 -3
!fire+door 1 12 12 -2 13 -4 14 3
!fire+entrance 1 3
!fire+fall 1 9 14 -4
!fire+fire 1 13 3 -2 4 -2 5 -3 8 -2 9 -2 10 -2 11 -2 12 -2 13 -2 14 -4 15 -2 16 13
!fire+fitting 1 14 12 -2 14 -3 16 -2
!fire+flood 1 -6 5 -4 16 12
!fire+floor 1 6 4 -2
!fire+flow 1 7 11 -4
!fire+gas 1 -8 11 12 16 -3
!fire+heater 0 3 1 10 2 -2 4 -2 9 -3 14 -2 16 -2
!fire+help 1 -4 16 4
!fire+hot 1 3 2 -2
!fire+ill 0 4
!fire+inside 1 7 10 -3
!fire+lamp 1 -12 8 19
!fire+lift 1 12 10 -5 16 -2
!fire+loose 1 3 4 -2
!fire+meter 1 -3 2 5 16 -2
!fire+monoxide 0 4 1 -2
!fire+much 1 13 2 -3 14 -4 16 -2
!fire+nobody 1 -2 13 4
!fire+noise 1 3 2 -2
!fire+not-open 1 9 14 -3
!fire+open 14 4
!fire+paper 1 -12 5 -2 16 17
!fire+past 16 3
!fire+person 1 5 12 -2 13 -3 14 11 15 -2 16 -4
!fire+pipe 1 2
!fire+ringing 1 8 13 3 15 -2
!fire+room 1 11 4 -2 8 -2 13 -2 14 7 16 -2
!fire+safety 1 6
!fire+smell 1 15 8 -2 14 -5
!fire+smoke 1 11 4 -2 8 -3 10 -2 11 -4 12 -2 13 -2 14 7 16 5
!fire+socket 1 -8 2 12 8 -2
!fire+spark 2 3 16 -2
!fire+surface 1 4 14 -2
!fire+tobacco 1 -13 14 21 16 -2
!fire+wall 1 4 14 -2
!fire+way 1 11 2 -2 4 -2 14 2 16 -2
!fire+we 1 15 8 2 14 -4 16 -4
!fire+wire 1 3 2 -2
!fire:0 1 20 3 -2 4 -2 5 -4 6 -2 7 -2 8 -3 9 -3 10 -3 11 -2 12 -3 13 -2 14 -5 15 -2 16 17
!fire:1 0 -3 1 22 3 -3 4 -3 5 -3 6 -2 7 -3 8 3 9 -3 10 -3 12 -4 13 -3 14 5 15 -3 16 3
!fire:2 1 17 14 -5
!fire:3 0 4 1 -7 2 -3 14 -4 16 16
!fire:4 0 2 1 10 13 5 15 -3
!gas 0 41 1 -4 2 -2 5 -2 7 -3 8 -2 9 -4 11 -5 12 -2 14 -5 15 -2 16 -5
!gas+alarm 0 4 1 -2
!gas+appliance 0 9 11 -7
!gas+basin 0 3
!gas+broken 0 7
!gas+burnt 0 3
!gas+cellar 0 9 14 -2
!gas+dirt 0 3 14 -3
!gas+fire 0 5 1 -4
!gas+fitting 0 2
!gas+gas 0 15 11 -3 14 -2 16 -3
!gas+gush 0 4
!gas+heater 0 13 1 -3 9 -5
!gas+hiss 0 4
!gas+ill 0 12 1 -3 9 -4
!gas+leak 0 7 11 -5
!gas+meter 0 4 14 -2
!gas+monoxide 0 11 1 -2
!gas+much 0 2
!gas+not-stop 0 5
!gas+paper 0 3 16 -3
!gas+person 0 6 1 -3
!gas+pipe 0 8
!gas+power 0 4
!gas+ringing 0 7 1 -2
!gas+room 0 5
!gas+smell 0 11 14 -3 16 -2
!gas+sulphur 0 9 14 -3
!gas+way 0 4 14 -3
!gas+we 0 8 9 -2 14 -2
!gas:0 0 23 9 -2 11 -3 14 -6 16 -4
!gas:1 0 27 5 -2 7 -2 8 -2 11 -6 14 -4 15 -2 16 -3
!gas:2 0 15 1 -3 13 -2
!gas:3 0 12 7 -2
!gas:4 0 22 1 -5 9 -7
!gas:5 0 20 1 -4 9 -2 13 -2
!trapped 0 -2 1 -2 2 -2 3 32 4 -2 5 -2 7 -3 8 -3 9 -2 10 -8 11 -2 12 -4 13 -3 15 -2 16 4
!trapped+above 3 2
!trapped+alarm 3 2
!trapped+basin 3 6
!trapped+broken 3 4 13 -3
!trapped+calling 3 2
!trapped+cellar 3 10 12 -2
!trapped+close 3 2
!trapped+dirt 3 4 14 -2
!trapped+door 3 9 10 3 12 -3 16 -2
!trapped+fall 3 8 12 -2
!trapped+fitting 3 8 12 -2
!trapped+heater 3 2
!trapped+help 3 8 10 -5
!trapped+hiss 3 3
!trapped+inside 3 5 14 3
!trapped+key 3 4 13 -3
!trapped+lamp 3 -6 10 9
!trapped+lift 3 13 10 -7 14 2
!trapped+lock 3 4 6 3
!trapped+nobody 3 -13 10 14
!trapped+not-close 6 4 12 -3
!trapped+not-leave 3 9 10 -2 12 -4 13 -2 16 10
!trapped+not-move 3 9 10 -6
!trapped+not-open 3 4
!trapped+not-work 3 -13 16 19
!trapped+open 3 -4 10 5
!trapped+person 3 11 10 -4 14 3
!trapped+piece 3 7 10 -2
!trapped+ringing 3 2
!trapped+room 3 6 6 3 16 -2
!trapped+stuck 3 10
!trapped+tobacco 3 -9 14 10
!trapped+trapped 3 13 10 -2 13 -3 14 -2
!trapped+we 3 13 10 -3 12 -2 13 -2 14 -2
!trapped:0 3 24 10 -3 13 -4 14 -4
!trapped:1 1 -2 3 14 5 -2 7 -2 8 -2 10 -2 11 -2 12 -5 13 -2 14 -2 15 -2 16 13
!trapped:2 3 11
!trapped:3 3 11 10 -10 14 6
!trapped:4 3 8 8 -2 10 4
!trapped:5 3 5
!water 0 -2 1 -4 2 -2 3 -3 4 -3 5 31 6 -3 7 4 9 -5 10 -3 11 -3 13 -3
!water+above 5 4
!water+appliance 5 2 7 4 11 -4
!water+basin 5 4 7 8
!water+blocked 5 -3 7 5 11 -2
!water+broken 5 6 7 -6
!water+burst 5 15 9 -3
!water+ceiling 2 3 4 -2 5 9 7 -7 12 4
!water+cellar 5 13 14 -2
!water+dirt 5 -7 7 -3 14 15
!water+door 5 3 7 -2
!water+drip 7 3
!water+fire 1 -6 5 -4 16 12
!water+fitting 5 -3 7 5 12 7 16 -5
!water+flood 1 -4 5 13 7 -4 8 -2 11 -2 14 3 15 -2 16 5
!water+floor 5 7 7 2 12 -2
!water+flow 5 11 7 -10 14 -2 15 9
!water+gas 0 4
!water+gush 2 -3 5 12 8 4 12 -2 16 -2
!water+heater 5 6 7 9 9 -7
!water+help 5 -8 7 12 9 -2
!water+hiss 5 3
!water+lamp 2 7 5 -4
!water+leak 7 8 12 -2
!water+little 5 -7 7 11 12 -2
!water+loose 4 -2 5 6 7 -3
!water+meter 2 -2 5 -2 8 7
!water+move 5 2
!water+much 5 11 9 -2
!water+nobody 5 4
!water+noise 5 -3 15 4
!water+not-close 5 9 7 -6
!water+not-open 5 8 7 -4
!water+not-stop 5 10 7 -5
!water+open 5 -2 15 4
!water+paper 5 3
!water+past 5 -13 12 11 16 9
!water+person 14 -3 15 12
!water+pipe 5 10
!water+power 0 3 2 -4 5 -4 7 -2 8 11
!water+room 5 18 7 -7 8 3 11 -2 16 -3
!water+routine 5 -2 12 10 16 -6
!water+sewage 5 9 7 -5
!water+socket 2 7 5 -3 8 -2
!water+squeak 5 -2 7 3
!water+surface 5 -5 12 6
!water+wall 5 6 7 -2
!water+water 5 15 7 -3 9 -2
!water+way 5 3 7 4 14 -4 15 8
!water+we 5 11 16 -2
!water+wet 5 5 7 4 12 -2
!water+work 7 2
!water:0 0 -2 1 -5 3 -2 4 -2 5 21 6 -2 7 -6 8 -4 9 -2 10 -2 11 -3 12 2 13 -2 14 5 15 -3 16 7
!water:1 2 -5 3 -2 4 -2 5 20 8 5 9 -2 12 -3 13 -2 14 -2 15 -2 16 -3
!water:2 5 19 9 -4 16 -2
!water:3 5 25 7 -17
!water:4 5 14 9 -3 12 -2
!water:5 4 -2 5 11 7 4 8 -2 9 -2 11 -2 14 -3 15 5
=above 0 -3 2 -3 3 4 4 21 5 4 6 -3 7 -6 8 -5 9 -7 10 -4 11 -4 12 21 13 -6 14 10 15 -5 16 -13
=ajar 2 2 3 -2 4 -2 6 39 7 -2 8 -3 9 -2 10 -2 11 -2 12 -6 13 -4 14 -3 15 -2 16 -8
=alarm 1 4 2 -2 3 -2 4 -2 5 -2 6 -2 7 -5 8 -5 9 -5 10 2 11 -3 12 -7 13 34 14 -6 15 18 16 -14
=appliance 3 -4 4 -4 5 -2 6 -3 7 -10 8 -3 9 -10 10 -4 11 91 12 -13 13 -7 14 -7 15 -8 16 -16
=bare 2 10 8 -4
=basin 0 -2 1 -2 3 -2 4 -3 5 4 6 -3 7 61 8 -6 9 -6 10 -4 12 -8 13 -6 14 -4 15 -5 16 -12
=battery 7 -2 8 -2 12 -3 13 29 14 -3 15 -3 16 -6
=blocked 2 -2 3 -2 4 -3 5 5 7 18 8 -4 9 4 10 8 11 -3 12 -7 13 4 14 -4 15 -3 16 -10
=broken 1 -3 2 -3 6 4 7 11 8 3 9 -4 10 3 11 -4 12 7 13 -2 14 -4 15 -7
=burn 0 -2 1 15 2 -2 3 -2 4 -2 5 -2 7 -2 8 9 9 -2 11 8 12 -2 13 -2 14 -7 15 -2 16 -4
=burnt 1 10 2 4 7 2 8 6 9 -2 12 -3 13 -2 14 -4 16 -2
=burst 0 -2 4 10 5 16 7 -2 8 -2 9 -4 12 -6 13 -2 14 -2 15 -2 16 3
=calling 0 -2 1 -2 2 -2 3 8 4 -2 5 -2 6 -2 7 11 8 -5 9 -5 10 -6 11 -3 12 -7 13 -7 14 -7 15 45 16 -13
=ceiling 0 -2 2 2 3 -3 4 13 5 5 6 -2 7 2 8 -6 9 -4 10 -3 11 -3 12 20 13 -5 14 2 15 -2 16 -12
=cellar 1 4 5 8 6 -4 7 -9 8 13 9 -8 11 -3 12 3 14 16 15 -6 16 -16
=close 0 -2 1 -2 2 -3 3 5 4 -3 5 -3 6 -2 8 4 9 -5 11 -4 12 -11 13 14 14 -7 15 4 16 17
=cold 0 -2 1 -2 2 -2 3 7 4 -3 5 -3 6 -2 8 -6 9 49 10 -3 11 5 12 -8 13 -6 14 -6 15 -4 16 -15
=crack 2 -2 3 -2 4 -2 5 -2 7 -3 8 -3 9 -3 10 -2 11 5 12 35 13 -3 14 -4 15 -3 16 -8
=denied 0 -2 1 -4 2 -2 3 -3 4 -3 5 -3 6 -2 7 -5 8 4 10 -4 11 2 12 -10 13 -7 14 -6 16 43
=dirt 0 -2 1 5 2 -3 4 -6 5 -5 6 -4 7 -6 8 -7 9 -4 10 -5 11 -2 12 -8 13 -7 14 75 15 -6 16 -14
=door 0 -3 2 -3 3 3 4 -2 5 -3 6 6 7 -8 8 -7 9 -5 12 22 13 9 14 -4 15 5 16 -9
=drip 2 2 4 -2 7 24 8 -4 9 6 11 -2 12 -4 13 -2 14 -3 15 -2 16 -6
=entrance 0 -3 1 -2 2 -3 3 -3 5 -3 6 15 7 -5 8 -3 9 -5 10 -4 11 -4 12 16 14 5 15 3 16 -8
=fall 0 -2 2 -3 4 22 5 -2 6 -2 7 -3 10 -3 12 13 13 -5 14 -2 15 -2 16 -10
=fire 1 17 3 -2 4 -2 5 -4 6 -2 7 -2 8 -3 9 -2 10 -2 11 -2 12 -3 13 -2 14 -5 15 -2 16 16
=fitting 1 3 5 -4 6 7 7 -2 8 -6 9 -4 10 -5 12 33 14 -4 16 -14
=flood 0 -2 1 -5 3 -2 4 -2 5 18 6 -2 7 -5 8 -3 9 -2 10 -2 11 -3 12 2 13 -2 14 4 15 -3 16 6
=floor 0 -2 1 2 2 -6 3 2 5 5 8 -2 9 -3 10 4 11 -3 12 12 13 -3 15 2 16 -6
=flow 0 -2 2 3 3 -2 4 -2 5 8 7 6 8 -3 12 -3 13 -3 14 -4 15 6 16 -5
=gas 0 20 1 -5 2 -3 3 -2 4 -2 5 -3 6 -2 7 -6 8 -5 10 -3 11 3 12 -6 13 -6 14 -5 15 -4 16 29
=gush 2 -4 5 17 8 5 9 -2 12 -2 14 -2 15 -2 16 -2
=heater 0 10 2 -3 3 -3 4 -2 5 -2 6 -3 7 -6 8 -8 9 72 10 -5 11 -2 12 -10 13 -8 14 -5 15 -7 16 -19
=help 0 -2 1 -4 2 -2 3 8 4 2 5 -6 6 -2 8 -5 9 11 10 -3 11 -3 12 -9 13 -7 14 -5 15 -5 16 35
=hiss 0 4 3 2 5 3 9 6 12 -2 16 -3
=hold 8 -2 13 -2 16 12
=hot 7 4 8 5 9 5 10 -2 11 10 12 -4 13 -3 14 -2 15 -2 16 -6
=hotWater 2 -2 3 -2 4 -2 5 -2 6 -2 7 -9 8 -5 9 68 10 -3 11 -3 12 -7 13 -6 14 -5 15 -4 16 -15
=ice 1 -2 2 -2 4 17 5 -2 6 -2 8 -2 11 8 12 -3 13 -2 14 -2 15 -2 16 -2
=ill 0 14 1 22 4 -2 7 -2 8 -4 9 -5 12 -3 13 -2 14 -5 15 -3 16 -5
=inside 3 13 4 -2 7 -2 8 -2 9 -3 10 9 12 -4 13 -3 14 7 15 -2 16 -6
=intruder 0 -2 1 -2 2 -2 3 -2 4 -2 5 -2 6 13 7 -5 8 -7 9 -5 10 -3 11 -4 12 -11 13 60 14 -7 15 -5 16 -13
=key 0 -3 1 -3 2 -2 3 -3 4 -3 5 -3 6 -3 7 -7 8 3 9 -4 10 -5 11 -5 12 -14 13 77 14 -7 15 -7 16 -13
=lamp 0 -3 1 -7 2 4 3 -5 4 -3 5 -4 6 -4 7 -8 8 65 9 7 12 -5 13 -8 14 -8 15 -6 16 -17
=leak 1 -2 2 -2 3 -2 4 -2 5 6 6 -2 7 38 8 -5 10 -3 12 -4 13 -5 14 -5 15 -4 16 -11
=leave 3 11 4 -2 7 -3 8 6 9 -3 10 -7 11 -2 12 -4 13 3 14 -3 15 -3 16 12
=lift 0 -3 2 -4 3 26 4 -4 5 -3 6 -4 7 -8 8 -6 9 -7 10 69 11 -5 12 -13 13 -8 14 -2 15 -8 16 -18
=little 2 -2 3 -2 4 -2 5 -6 6 -2 7 2 8 12 9 3 12 5 13 11 14 -4 15 -3 16 -8
=lock 4 -2 5 -2 6 18 7 -4 8 -4 9 -3 10 -2 11 -2 12 -11 13 23 14 -4 15 -3
=loose 0 -2 1 -2 2 -4 4 15 6 -3 7 10 8 2 9 -2 11 -3 12 11 14 -6 15 -4 16 -10
=masonry 0 -2 1 -2 2 -2 3 -2 4 21 5 -3 7 -4 8 -4 9 -4 10 -3 11 -2 12 19 13 -4 14 -5 15 -3 16 -2
=meter 0 2 1 -2 2 -7 5 -2 7 10 8 4 9 -2 12 -2 14 -3 16 10
=monoxide 0 16 1 -3
=move 7 -2 8 -2 9 -2 10 4 12 -2 13 -2 14 -2 15 -2 16 14
=much 1 4 2 -3 3 -2 5 8 6 -2 7 -3 8 -4 9 -3 11 -3 12 -4 13 -4 14 2 15 10 16 3
=nobody 0 -2 1 -3 2 -2 3 -12 4 -2 6 -2 8 -4 9 -4 10 16 11 -3 12 -7 15 -4 16 28
=noise 0 -2 2 -6 3 -3 4 -5 5 -4 6 -5 7 -7 8 -6 9 -2 11 3 12 -11 13 -8 14 -7 15 84 16 -20
=not-close 0 -2 1 -2 2 -2 3 -3 4 -2 6 12 7 -4 8 -3 9 -3 10 2 11 2 12 14 13 -3 14 -3 16 -4
=not-hold 3 -2 6 18 8 -2 10 7 12 -2 13 -3 14 -3 16 -3
=not-leave 3 11 5 -2 7 -2 8 -2 10 -2 12 -4 13 -2 14 -2 16 12
=not-move 3 13 7 -2 8 -2 9 -2 10 10 12 -2 13 -2 14 -2 16 -4
=not-open 1 5 3 15 5 3 7 -4 8 -2 9 -3 10 -3 11 2 12 4 13 4 14 -9 15 -2 16 -5
=not-stop 0 2 4 -4 5 27 7 -6 8 -2 9 2 11 -2 12 -3 13 -2 14 -2 16 -4
=not-work 1 -2 2 -3 3 -2 4 -2 5 -2 8 10 9 3 10 6 11 5 12 -3 13 2 14 -5 15 -4 16 -2
=open 3 -4 5 -2 7 -2 8 -3 11 -2 12 7 13 -3 14 21 15 -2 16 -9
=paper 1 -9 2 -2 3 -2 4 -2 7 -7 8 -4 9 -4 10 -2 11 -2 12 -6 13 -4 14 -4 15 -3 16 55
=past 0 -2 2 -2 3 5 4 -2 5 -12 6 -2 7 -3 8 -4 9 -3 10 -3 11 -2 12 10 13 -4 14 3 15 -3 16 21
=person 0 2 2 -3 3 9 4 -4 6 -2 7 -3 8 -4 9 -3 10 -3 11 -3 12 -8 14 6 15 14 16 5
=pest 3 -2 4 -3 7 -3 8 -4 9 -2 10 -2 11 -2 12 -8 13 -3 14 42 15 -2 16 -6
=piece 3 4 4 9 8 -3 9 -2 10 -3 14 -2 16 2
=pipe 0 3 2 -4 3 -2 4 -3 5 13 6 -2 7 34 10 -3 11 -3 12 -6 13 -5 14 -4 15 -6 16 -10
=power 1 -2 2 19 3 -2 4 -2 5 -5 6 -2 7 -7 8 47 9 -5 10 -3 11 -2 12 -10 13 -6 14 -6 15 -4 16 -11
=railing 1 -2 3 -2 4 12 5 -2 7 -4 8 -4 9 -4 10 -2 11 -2 12 34 13 -4 14 -4 15 -3 16 -10
=ringing 0 3 1 6 5 -2 7 -3 8 -3 9 -3 10 -2 11 3 12 -4 14 -3 15 17 16 -7
=room 0 5 2 -3 4 -4 5 9 6 4 7 -4 8 3 9 4 10 -4 11 -3 12 3 13 -4 14 -2 15 -4 16 -3
=routine 0 -2 1 -3 2 -4 3 -4 4 -3 5 -4 6 -3 7 -2 8 10 10 3 11 -5 12 -9 13 4 14 -7 15 -6 16 37
=safety 0 -2 2 -2 3 -3 4 -3 5 -2 6 -2 7 -7 8 -7 9 -6 10 -4 11 -4 12 8 13 43 14 -6 15 -6 16 3
=sewage 5 27 7 -15 16 -2
=shock 2 26 7 -4 8 -3 9 -2 10 3 11 -5 13 -2 16 -2
=smell 0 8 1 5 3 -3 4 -2 5 -2 6 -2 7 3 8 -5 10 -6 12 -6 13 -4 14 28 15 -3 16 -10
=smoke 0 -2 1 15 3 -2 4 -2 5 -2 7 -2 8 -4 9 -2 10 -2 11 -5 12 -3 13 -2 14 10 15 -2 16 6
=socket 0 -2 1 -5 2 21 3 -3 4 -3 5 -3 6 -2 7 -5 8 60 9 -6 10 -4 11 -9 12 -9 13 -6 14 -6 15 -4 16 -15
=soon 4 28 7 -2 8 -2 9 -2 12 -6 13 -2 14 -2 16 -5
=spark 0 -2 1 -2 2 9 3 -2 5 -2 6 -2 7 -2 8 -5 10 -2 12 -3 13 -2 14 -3 15 5 16 10
=squeak 0 -2 1 -2 2 -2 3 -3 4 -2 5 -3 6 -3 7 -5 8 18 9 -6 10 5 12 24 13 -13 14 -6 15 15 16 -15
=stop 7 4 16 7
=stuck 0 -2 1 -2 2 2 3 12 5 -2 6 -2 7 -2 8 2 9 -3 10 -2 11 2 12 12 13 -4 14 -4 15 -3 16 -5
=sulphur 0 11 9 -2 12 -3 13 -2 14 12 15 -2 16 -4
=surface 0 -2 2 -2 3 -2 4 -3 5 -6 6 -2 7 -5 8 -5 9 -5 10 -3 12 65 13 -6 14 -3 15 -4 16 -15
=tobacco 1 -11 3 -7 4 -2 7 -3 8 -3 9 -2 10 -2 11 -2 12 -6 13 -3 14 45 15 6 16 -6
=touch 2 8 8 -2 11 -2
=trapped 3 19 10 -3 13 -4 14 -3
=tree 4 7 6 -2 7 -3 8 -10 9 -3 10 -2 11 -2 12 35 13 -3 15 -3 16 -9
=wall 0 -2 2 5 3 -3 4 21 5 2 6 -2 7 -7 8 -9 9 -6 10 -4 11 -4 12 21 13 -7 14 20 15 -6 16 -17
=water 0 -3 1 -3 3 -3 4 -4 5 14 6 -3 7 54 8 -7 9 -4 10 -4 12 -9 13 -6 14 -6 15 -5 16 -14
=way 0 -2 1 8 2 -2 3 -4 4 9 5 -2 7 -5 8 8 9 -6 11 -4 12 -4 13 -5 14 29 15 -3 16 -15
=we 3 11 4 4 6 -3 7 -6 10 -5 11 -3 12 -9 13 -5 16 15
=wet 0 -2 1 -2 3 -2 4 -3 5 29 6 -2 8 -6 9 -8 10 -3 11 -3 12 20 13 -6 14 6 15 -4 16 -14
=wire 0 -2 2 35 3 -2 4 -6 5 -2 6 -2 7 -4 8 29 9 -4 10 -3 11 -3 12 -7 13 -5 14 -5 15 -4 16 -15
=work 3 -3 4 -3 5 -2 8 12 9 -3 10 3 12 5 13 -3 14 -3 15 -2
above+appliance 4 7 11 -4
above+blocked 4 -3 7 4
above+broken 4 3 7 -2 11 -3 12 12 14 -2
above+burn 1 7
above+burst 4 24 12 -9 14 -2 16 -4
above+close 3 23 7 -2 8 -2 9 -4 10 -2 12 4 13 -3 14 -3 16 -5
above+cold 3 26 7 -2 9 -4 12 -4 13 -3 14 -2 16 -4
above+crack 4 5
above+dirt 4 -8 12 18
above+door 1 -7 6 -2 12 11 14 7 16 -3
above+entrance 4 3
above+fall 4 5 7 2 12 -3 14 5
above+fire 1 23 4 -2 12 -2 14 -3 16 -8
above+floor 12 7
above+flow 1 3 5 2
above+gush 5 6
above+heater 1 4 7 -2 9 -7 12 11 14 -2
above+ice 4 2
above+leak 5 20 7 -6 9 -7 12 6 14 -3 16 -2
above+little 7 -3 9 -8 12 20
above+loose 4 23 11 -2 12 -11
above+masonry 4 21 5 -2 7 -3 8 -2 9 -2 12 12 13 -2 14 -5 15 -2 16 -7
above+much 1 5 14 -2
above+not-close 6 -3 12 6
above+not-open 12 17 14 -8
above+open 4 3 14 2
above+person 1 -11 3 2 14 12
above+pest 4 -3 7 -2 8 -2 9 -2 12 -8 13 -2 14 33 15 -2 16 -5
above+piece 4 7 12 -2
above+railing 4 7
above+room 1 -4 4 -2 5 28 7 -5 8 -2 12 -7 16 -2
above+safety 1 7
above+smoke 1 -10 14 15
above+surface 12 3
above+tobacco 1 -2 4 -2 7 -2 12 -5 13 -2 14 26 15 -2 16 -4
above+trapped 3 4
above+tree 4 5 12 -3
above+wall 4 27 12 -12 14 -3 16 -2
above+water 4 -3 7 4
above+way 1 2 4 5 14 -3
above+we 4 16 12 -4 16 -3
above+work 4 -4 7 5 12 9 16 -3
ajar+blocked 6 3
ajar+broken 6 2
ajar+door 6 7 12 -3
ajar+entrance 6 8
ajar+lock 6 2
ajar+much 6 2
ajar+not-close 6 6 12 -3
ajar+not-open 6 7
ajar+person 6 2
ajar+way 2 6 6 5 8 -2 14 -2
ajar+we 2 9 6 -4 8 -2
ajar+wire 2 9 6 -4 8 -2
alarm+battery 1 -7 12 -2 13 23 15 -2 16 -2
alarm+calling 7 -2 12 -2 13 -5 15 19 16 -3
alarm+door 1 8 13 -5
alarm+heater 3 2
alarm+inside 3 2
alarm+lamp 10 13 13 -3
alarm+lift 8 -6 10 13 13 -2
alarm+monoxide 0 7 1 -4
alarm+nobody 1 -2 13 6
alarm+not-work 8 10 13 -3
alarm+person 1 6 13 3 15 -2 16 -3
alarm+ringing 0 2 1 7 13 5 15 -3
alarm+room 1 9 13 9 16 -6
alarm+routine 7 -2 8 -2 9 -2 10 -2 12 -3 13 39 14 -2 15 -3 16 -16
alarm+smell 1 2
alarm+way 4 -2 8 -2 13 17 14 -4 16 -2
alarm+we 4 -2 8 -2 13 17 14 -4 16 -2
alarm+work 1 2
appliance+basin 5 -2 7 -12 11 19
appliance+blocked 5 -4 7 7 11 -3
appliance+broken 0 3 4 4 11 11 12 -11
appliance+burn 1 -18 11 21
appliance+burnt 2 3 8 -2
appliance+cellar 1 5 8 -2 11 9 14 -2 16 -2
appliance+cold 7 -2 8 -2 9 -9 11 28 12 -2 13 -2 16 -3
appliance+crack 11 18 12 -7 16 -3
appliance+denied 1 -4 9 -5 11 16 14 -2 16 -3
appliance+dirt 9 -7 11 13 14 -2
appliance+door 3 -2 6 -3 11 22 12 -7 16 -2
appliance+drip 5 -4 7 4
appliance+fall 8 -2 11 16 12 -2 16 -2
appliance+fire 1 12 16 -6
appliance+fitting 11 17 12 -10
appliance+flood 5 9 11 -4
appliance+floor 5 -3 7 5 11 -2
appliance+flow 1 8 7 -2 11 9 14 -2 16 -3
appliance+gas 0 6 1 -8 2 -4 8 -2 11 19 16 -5
appliance+heater 7 2 9 -12 11 19
appliance+hot 8 -2 9 -2 11 18 12 -2 16 -3
appliance+ice 4 -10 11 15
appliance+inside 11 3
appliance+lamp 8 -9 11 22 12 -2 16 -3
appliance+leak 0 8 5 -2 7 -6 11 8 12 -2
appliance+little 11 7 12 -2
appliance+loose 4 3 11 -2
appliance+masonry 11 6
appliance+noise 11 25 15 -14 16 -2
appliance+not-close 6 -3 11 19 12 -5 16 -3
appliance+not-open 3 -3 11 11 12 -2
appliance+not-stop 0 2
appliance+not-work 7 -2 8 -5 9 -2 10 -2 11 28 12 -3 13 -2 16 -4
appliance+open 5 -4 7 4
appliance+piece 11 3
appliance+pipe 0 2 5 2 11 -3
appliance+power 8 -4 11 8
appliance+ringing 11 14 12 -2 13 -2 16 -2
appliance+room 5 5 8 -2 11 11 12 -2 16 -2
appliance+shock 2 16 11 -9
appliance+smell 0 2 11 11 14 -3 16 -2
appliance+smoke 1 23 11 -14 14 -2
appliance+socket 2 3 8 24 11 -15 16 -2
appliance+spark 2 -5 11 9
appliance+squeak 8 -3 11 21 12 -5 15 -2 16 -2
appliance+stuck 8 -5 11 20 12 -4 16 -3
appliance+surface 7 -3 11 9 12 -4
appliance+touch 2 6 11 -3
appliance+water 5 -4 7 -12 11 26 12 -3
appliance+we 2 2 7 -3 8 -2 11 14 14 -2 16 -2
appliance+wet 5 -3 7 4
appliance+work 8 5 11 5 16 -3
bare+cellar 2 2 8 -2
bare+lamp 2 2 8 -2
bare+power 2 2
bare+socket 2 2
bare+way 2 6 8 -3
bare+we 2 2
bare+wire 2 10 8 -4
basin+blocked 5 15 7 13 8 -2 9 -2 10 -2 11 -2 12 -3 13 -3 14 -2 15 -2 16 -5
basin+broken 5 3 7 22 8 -2 9 -2 12 -4 13 -3 14 -2 16 -6
basin+burst 5 2 7 5
basin+ceiling 5 6 7 -6
basin+cellar 7 -15 14 21
basin+close 7 20 13 -2 16 -6
basin+cold 7 10 9 -4
basin+denied 7 9 16 -4
basin+dirt 7 3
basin+door 5 4 7 -4
basin+drip 5 -4 7 24 9 -2 12 -2 16 -5
basin+fall 7 2
basin+fitting 7 7 12 -2
basin+flood 5 18 7 -8 16 -2
basin+floor 7 7 12 -2
basin+flow 7 28 8 -2 9 -2 11 -2 12 -3 13 -2 14 -2 15 -2 16 -5
basin+gas 0 6 7 -2
basin+gush 5 -4 7 11
basin+heater 5 -3 7 10 11 -3
basin+hot 7 10 9 -4
basin+inside 7 2
basin+leak 5 -6 7 22 11 -2 12 -2 16 -3
basin+little 5 -5 7 14
basin+lock 3 7 7 -2
basin+loose 7 17 12 -3 16 -3
basin+much 7 2
basin+nobody 7 21 12 -2 13 -2 16 -8
basin+not-close 5 8 7 -6
basin+not-leave 3 7 7 -2
basin+not-open 3 2 5 4 7 -3
basin+not-stop 5 10
basin+not-work 7 21 8 -2 10 -2 11 -2 12 -2 13 -2 16 -5
basin+open 5 3 7 -3
basin+past 5 -2 7 3
basin+person 3 4 7 10 16 -3
basin+piece 7 8 8 -4 12 -2 16 5
basin+pipe 7 8
basin+power 5 4 7 -4
basin+room 7 19 8 -2 9 -2 12 -2 16 -5
basin+sewage 5 24 7 -13 16 -2
basin+shock 2 14 7 -7
basin+smell 7 24 8 -2 9 -2 11 -2 12 -3 13 -2 14 4 15 -2 16 -5
basin+socket 7 12 8 -4 16 -2
basin+squeak 5 -3 7 5
basin+stop 7 5
basin+stuck 7 8 8 -4 12 -2 16 5
basin+surface 7 3
basin+trapped 3 3
basin+water 5 11 11 4 12 -2 16 -3
basin+way 7 2
basin+we 5 -2 7 7 16 4
basin+wet 5 -3 7 6
basin+work 7 -4 16 12
battery+broken 1 5 14 -3
battery+fire 1 14 13 -2 16 -8
battery+much 1 3
battery+nobody 1 -2 13 6
battery+person 1 5 14 -3
battery+ringing 1 -11 13 19
battery+room 1 3
battery+smoke 1 3
bias 0 -3 1 -2 3 -3 4 -3 6 -4 7 2 10 -3 11 -3 12 5 13 2 14 2 16 13
blocked+close 7 8 16 -2
blocked+denied 9 4
blocked+door 6 6 12 -2
blocked+drip 5 -5 7 6
blocked+fall 4 -4 7 6
blocked+floor 5 -4 7 6 11 -2
blocked+flow 7 3
blocked+heater 9 19 11 -2 12 -2 16 -3
blocked+inside 7 2
blocked+leak 7 5 11 -4
blocked+lift 3 -2 7 -3 8 -2 9 -2 10 23 12 -2 13 -2 14 -2 16 -3
blocked+move 10 6
blocked+much 10 6
blocked+not-close 6 3
blocked+not-open 6 3
blocked+open 5 -4 7 4
blocked+person 6 5 7 8 12 -3 16 -2
blocked+pipe 7 2
blocked+room 7 8
blocked+safety 7 -3 12 -3 13 22 16 -7
blocked+sewage 5 21 7 -11 16 -2
blocked+water 4 -3 5 -6 7 28 9 -2 12 -3 13 -2 16 -3
blocked+wet 5 -3 7 4
blocked+work 4 -3 7 4
broken+burn 1 -2 2 3
broken+ceiling 4 -2 7 31 8 -2 9 -2 12 -8 13 -2 14 -2 16 -5
broken+cellar 13 7
broken+close 6 3 12 -3 13 6 16 -2
broken+denied 7 -2 8 -2 12 -2 16 15
broken+dirt 6 -7 14 8
broken+door 3 -2 6 24 7 -3 8 -3 9 -2 10 -2 11 -2 12 10 13 -4 15 -3 16 -7
broken+entrance 4 -4 6 5 8 3 12 -6 13 -3 14 17 15 -2
broken+fall 4 14 12 -4 16 -2
broken+fitting 3 -2 4 -2 6 -3 7 -6 8 -5 9 -3 10 -3 11 5 12 29 13 10 14 -4 15 -3 16 -10
broken+flow 5 2
broken+gas 0 14 5 -2 7 -2 11 -2
broken+heater 7 -2 8 -2 9 22 12 -4 13 -2 14 -2 16 -4
broken+help 4 14 8 -2 12 -4 16 -2
broken+inside 3 -4 8 13 10 3 12 -2 14 -2 16 -2
broken+intruder 6 10 13 -2 14 -4
broken+key 3 3 7 -2 8 -3 9 -2 12 -3 13 21 14 -2 16 -4
broken+lamp 6 -4 8 32 10 -14 12 -3 14 -2 16 -2
broken+leave 2 3 8 -2
broken+lift 3 6 7 -4 8 5 9 -3 10 25 11 -2 12 -5 13 -3 14 -4 15 -2 16 -6
broken+lock 6 9 7 -2 8 -2 12 -12 13 21 14 -2 16 -3
broken+loose 4 16 6 -3 11 -4 12 -6
broken+masonry 4 -8 6 10 12 4
broken+much 1 3
broken+not-stop 0 3 5 20 7 -9 12 -2 16 -3
broken+open 4 -2 6 8 12 -2 14 -2
broken+past 3 11 7 -2 10 -8 12 23 13 -2 14 -2 16 -12
broken+person 1 2 3 15 6 2 8 2 10 -10 12 -2 14 -3 16 -2
broken+pipe 0 6 5 23 7 -8 8 -2 9 -2 12 -3 13 -2 16 -4
broken+railing 4 3
broken+room 3 -2 6 26 7 3 8 4 9 -2 12 -13 13 -3 14 -3 15 -2 16 -4
broken+smell 1 -2 2 3
broken+smoke 1 3
broken+socket 1 -2 7 -3 8 33 9 -2 10 -2 12 -6 13 -3 14 -2 16 -6
broken+trapped 3 7 13 -6
broken+tree 4 7 6 -3
broken+wall 4 5 8 -2
broken+water 5 6 7 -2
broken+way 4 10 7 -4 8 -5 9 -2 10 -2 12 26 13 -3 14 -6 15 -2 16 -6
broken+we 3 6 4 3 13 -5
broken+wire 2 3 8 -2
burn+cellar 1 3 8 3
burn+dirt 1 16 14 -9
burn+door 1 6
burn+fall 1 6 14 -2
burn+fitting 1 8 12 -2
burn+floor 1 6
burn+lamp 1 -20 8 28
burn+much 1 3 2 -3
burn+person 1 3
burn+room 1 14 8 -2 14 -2
burn+safety 1 10
burn+smell 1 2 2 4
burn+smoke 1 7 2 -3
burn+socket 1 -2 2 3
burn+tobacco 1 10 8 -2 14 -4
burn+way 1 5 2 -4 8 2
burn+we 1 7 8 5 14 -4
burn+wire 1 5 2 -4
burnt+cellar 1 3 2 -2
burnt+dirt 7 3
burnt+door 8 14 12 -4 13 -2 16 -2
burnt+floor 8 5
burnt+heater 0 5 9 -3
burnt+hot 1 3
burnt+ill 0 2
burnt+lamp 8 13 12 -3 16 -2
burnt+much 1 7 14 -2
burnt+noise 1 3 2 -2
burnt+not-open 1 3
burnt+past 1 5
burnt+pipe 1 2 7 3
burnt+smell 1 15 14 -4
burnt+smoke 1 2
burnt+socket 1 -2 2 12 8 -4
burnt+way 1 7 8 4 14 -5
burnt+we 1 5 7 3 14 -4
burnt+wire 2 4
burst+door 6 4
burst+gush 5 12 7 -8
burst+heater 5 18 9 -10
burst+intruder 6 4
burst+little 5 -2 7 3
burst+masonry 4 24 12 -9 14 -2 16 -4
burst+not-hold 6 4
burst+not-stop 5 3
burst+paper 12 -2 16 12
burst+past 5 -3 7 5
burst+pipe 5 4 7 6
burst+squeak 5 -2 7 3
burst+water 5 18 7 -14
burst+way 5 7 7 -7
calling+help 3 10 10 -3 15 -2
calling+inside 3 4 10 -2
calling+lift 3 25 10 -7 15 -9
calling+noise 15 7
calling+person 3 15 7 -4 8 -3 9 -3 10 -5 11 -2 12 -3 13 -3 14 -4 15 25 16 -8
calling+pipe 7 36 8 -3 9 -2 12 -3 13 -2 14 -2 15 -9 16 -5
calling+room 15 4
calling+tobacco 7 -2 12 -2 14 -6 15 21 16 -3
calm 0 -11 1 -12 2 -9 3 -7 4 -8 5 -9 6 -9 7 7 8 5 9 5 10 -2 11 -2 12 12 13 9 14 5 15 2 16 25
ceiling+cellar 2 6 4 12 8 -2 12 -5 14 -2 16 -2
ceiling+crack 7 -2 12 18 14 -2 16 -3
ceiling+dirt 7 -3 8 -2 9 -2 12 -6 13 -2 14 26 16 -4
ceiling+drip 4 -3 5 16 7 -11
ceiling+fall 4 21 5 -2 12 -8
ceiling+fire 1 6 16 -3
ceiling+flood 5 -3 12 5
ceiling+flow 2 4 5 3 7 -2
ceiling+gush 5 9
ceiling+heater 1 3 4 -2
ceiling+hiss 5 5
ceiling+lamp 2 11 5 -6 7 -2
ceiling+loose 1 2 2 4 4 5 5 4 7 -3 8 -2 12 -4
ceiling+masonry 4 25 8 -2 12 -9 14 -2 16 -3
ceiling+much 4 2 5 9 12 -3 15 -2
ceiling+nobody 5 2
ceiling+not-open 5 2
ceiling+past 5 -5 12 9
ceiling+person 4 -3 5 3 15 3
ceiling+piece 4 8 12 -5
ceiling+room 1 2 4 15 5 7 7 -6 12 -4 16 -2
ceiling+smoke 1 4 4 -4
ceiling+spark 2 -9 4 12
ceiling+stuck 4 5 12 -3
ceiling+surface 5 -6 7 -3 12 24 14 -2 16 -3
ceiling+water 2 5 4 -2 5 3 7 -6 12 5
ceiling+way 1 4 4 -2
ceiling+we 12 -2 15 5
ceiling+wet 5 4
ceiling+wire 2 15 4 -8 8 -2
cellar+dirt 3 3 14 -2
cellar+door 3 3 6 -4 7 -2 8 -3 9 -2 10 -2 11 -2 12 33 13 -5 14 -4 15 -3 16 -5
cellar+drip 7 15 8 -2 9 -2 12 -2 14 -2 16 -2
cellar+fire 1 19 8 -2 11 -3 16 -5
cellar+fitting 1 2 6 -2 12 8
cellar+flood 5 19 12 -2 14 -3 16 -2
cellar+floor 12 5
cellar+gas 0 8 15 -2
cellar+heater 1 2 2 -3 9 -6 12 -3 14 18
cellar+hot 1 3 2 -2
cellar+ill 1 2
cellar+intruder 7 -2 8 -3 9 -2 12 -4 13 28 14 -3 16 -4
cellar+key 13 7
cellar+lamp 1 -4 8 22 9 -2 12 -3 13 -2 14 -2 16 -2
cellar+lift 3 -3 8 -2 10 17 14 -2
cellar+loose 2 4 4 2 12 -2
cellar+masonry 4 17 12 -5 14 -2 16 -2
cellar+meter 0 2 14 -2
cellar+much 5 5
cellar+noise 0 2 1 4 2 -3
cellar+not-close 3 7 6 -2 12 -4
cellar+not-hold 3 -2 10 10
cellar+not-leave 3 4 12 -2
cellar+person 3 2
cellar+pest 8 -3 14 14 16 -3
cellar+piece 12 6
cellar+pipe 0 3 7 14 8 -2 9 -2 12 -2 14 -2 16 -2
cellar+power 8 23 12 -4 13 -2 14 -3 16 -5
cellar+safety 12 5
cellar+smell 0 5 2 -4 7 -8 8 -3 9 -2 12 -3 13 -2 14 28 15 -2 16 -4
cellar+smoke 1 13 8 -2 14 -3 16 -2
cellar+spark 1 4 2 5
cellar+squeak 12 4
cellar+stuck 3 -2 7 -2 8 -5 9 -2 10 -2 11 -2 12 32 13 -3 14 -4 15 -2 16 -5
cellar+sulphur 0 8 14 -2
cellar+surface 12 6
cellar+trapped 3 10 14 -2
cellar+tree 4 2
cellar+wall 12 6
cellar+water 2 2 5 27 7 -9 8 -2 12 -3 13 -2 14 -2 16 -2
cellar+we 2 4 3 2 4 -3 6 -2 7 -4 8 16 9 -4 10 2 12 -7 13 -5 14 14 15 -4 16 -11
cellar+wet 5 -2 9 -7 12 -4 14 21
cellar+wire 2 9 8 -2
close+cold 3 20 9 -3 12 -3 13 -2 14 -2 16 -3
close+dirt 14 -11 16 17
close+door 3 -2 7 -2 8 -2 9 -2 10 4 13 -6 14 -2 15 -2 16 21
close+entrance 7 -2 8 -2 9 -2 12 -7 13 -5 14 -3 15 20 16 9
close+fitting 12 -3 13 8 16 -2
close+heater 9 8 16 -2
close+help 3 -2 10 9 16 -2
close+hot 9 8 16 -2
close+lift 10 8 16 -2
close+little 8 -2 13 9 16 -2
close+lock 6 2 8 -2 12 -4 13 6 14 -2 15 -2 16 9
close+paper 16 8
close+person 3 2
close+pipe 7 2
close+squeak 8 -2 13 9 16 -2
close+surface 12 -4 14 13 16 -3
close+tobacco 12 -4 14 13 16 -3
close+water 7 8 16 -2
close+we 8 -2 12 -6 13 -3 15 22 16 -3
close+wire 2 -2 7 -2 8 32 9 -2 12 -3 13 -3 14 -2 15 -2 16 -10
close+work 3 -2 10 7 12 8 16 -5
cold+fitting 12 2
cold+gas 9 3
cold+heater 7 -3 9 17 12 -2 16 -2
cold+help 9 7 16 -2
cold+hot 7 16 9 -6 16 -2
cold+hotWater 9 7
cold+little 9 10
cold+much 9 7 16 -2
cold+not-close 12 3
cold+person 12 2
cold+room 7 -3 8 -3 9 31 11 -2 12 -4 13 -2 14 -2 15 -2 16 -6
cold+water 5 -2 7 5 8 -2 9 17 11 -2 12 -2 13 -2 16 -4
cold+we 3 -2 7 -2 8 -2 9 30 12 -3 13 -2 14 -2 15 -2 16 -9
crack+fall 4 -6 12 7
crack+floor 12 5
crack+little 12 7
crack+loose 4 9 12 -7
crack+masonry 4 -5 12 15 16 -3
crack+open 4 6 12 -4
crack+wall 4 -2 7 -2 8 -2 9 -2 11 -2 12 30 13 -2 14 -4 15 -2 16 -5
crack+we 4 -2 12 17 16 -5
denied+dirt 9 -4 11 8
denied+drip 7 4
denied+fire 1 -4 11 7 16 -2
denied+gas 1 -4 11 7 16 -2
denied+heater 7 -2 8 -2 9 21 11 8 12 -2 13 -2 14 -3 16 -11
denied+lamp 7 -2 8 33 9 -3 11 -2 12 -3 13 -2 14 -2 15 -2 16 -12
denied+leak 7 3
denied+noise 12 -2 15 20 16 -9
denied+person 8 6
denied+power 8 -8 16 20
denied+water 7 2
dirt+door 6 -6 14 7
dirt+entrance 6 -4 7 -2 12 -6 13 -2 14 29 15 -2 16 -4
dirt+fall 4 -9 12 -3 14 23 16 -2
dirt+fire 1 20 14 -8 16 -5
dirt+fitting 10 -7 12 -2 14 13
dirt+flood 5 -17 14 24
dirt+floor 7 -2 12 -4 14 16
dirt+flow 7 3
dirt+gas 0 4 14 -4
dirt+heater 5 6 7 -3 9 12 11 4 14 -15
dirt+inside 3 7 10 -4 14 2
dirt+lift 10 -5 14 11
dirt+masonry 4 2 6 -7 14 6
dirt+much 14 4
dirt+nobody 12 -2 14 14 16 -4
dirt+not-open 3 6 12 18 14 -11 16 -2
dirt+not-work 3 5 14 -2
dirt+open 4 4 14 -4
dirt+person 1 2 7 4 14 11 16 -5
dirt+pest 12 -2 14 15 16 -2
dirt+pipe 7 5
dirt+room 5 2 7 3 16 -2
dirt+smell 7 -2 9 10 12 -2 14 4 16 -3
dirt+smoke 1 11 14 -9
dirt+socket 1 -2 2 3
dirt+spark 1 -2 2 3
dirt+trapped 3 8 14 -4
dirt+tree 12 -2 14 12 16 -4
dirt+wall 1 7 14 -3
dirt+water 5 10 9 -2 14 -3
dirt+way 0 2 1 -2 7 -2 8 -3 9 -2 12 -4 13 -2 14 23 15 -2 16 -4
dirt+we 1 3 3 6 7 2 8 -2 9 -2 12 -3 13 -2 14 -3 15 -2 16 10
dirt+wet 5 7 7 -5 9 -2 12 -4 14 9
door+entrance 6 25 8 -2 9 -2 12 -4 13 -3 16 -4
door+fall 7 -2 8 -2 9 -2 11 -2 12 25 13 -3 14 -2 15 -2 16 -4
door+fitting 6 24 8 -2 12 -4 13 -3 14 -2 15 -2 16 -3
door+floor 12 3
door+flow 5 3
door+gush 5 4 7 -4
door+heater 9 5
door+help 3 9 10 3 16 -3
door+hiss 3 5
door+hot 9 8 12 -2
door+ice 4 11 15 -2
door+inside 3 2 10 -2 11 2
door+intruder 6 16 12 -4 13 -3 15 -2
door+key 3 -2 12 -4 13 7 14 -2 15 -2 16 11
door+lamp 2 8 8 11 12 -4 13 -2 15 -2 16 -2
door+leak 5 2 7 -3 11 5
door+lift 3 4 6 -3 10 18 12 -9 16 -2
door+little 7 -2 11 8 12 -2
door+lock 6 8 12 -3 13 -8 16 13
door+loose 7 -4 8 -2 9 -2 12 29 13 -4 14 -2 15 -2 16 -5
door+masonry 6 -6 14 7
door+much 4 7 5 2 7 -2 12 -9 15 11
door+nobody 3 -6 10 7
door+noise 2 -4 6 2 12 -4 15 16 16 -2
door+not-close 6 -10 10 6 11 3 12 17 13 -2 14 -2 15 -3
door+not-hold 6 4
door+not-leave 3 17 6 -2 12 -3 16 -4
door+not-open 3 18 7 -2 8 -2 9 -2 10 -4 11 5 12 -6 13 4 15 -2 16 -4
door+not-work 3 11 6 -5 10 -2 11 -2 12 8 13 -3 16 -2
door+open 3 -5 6 -2 10 6 12 9
door+past 12 -6 13 -2 14 22 15 -2 16 -4
door+person 1 -2 3 2 6 2 7 -2 12 -5 13 3 15 -4 16 14
door+piece 3 -2 10 3 12 4
door+ringing 1 14 13 -8
door+room 3 12 5 -2 6 8 7 -2 8 -2 9 -2 10 -2 11 -2 12 2 13 -3 15 -2 16 -3
door+safety 12 10 15 -2
door+smoke 14 7
door+spark 2 5 8 -4 15 6
door+squeak 6 -2 7 -2 8 -4 9 -2 10 -2 11 -2 12 -8 13 -4 14 -3 15 40 16 -5
door+stuck 3 -2 10 3 11 5 12 5 16 -2
door+surface 1 8 12 -2 14 -3
door+way 8 -2 13 -2 14 19 15 -3 16 -5
door+we 3 5 12 -5 13 8 15 -2 16 -3
door+wet 5 2 7 -2
door+work 3 -2 10 7 12 8 16 -5
drip+fitting 7 4
drip+floor 5 -5 7 6
drip+heater 7 -5 9 19 12 -2 16 -2
drip+leak 5 -3 7 19 9 -2 12 -2 16 -4
drip+little 5 -2 9 11
drip+loose 4 -3 5 9 7 -4
drip+not-stop 7 7
drip+open 5 -4 7 4
drip+person 7 3
drip+pipe 5 -3 7 13 8 -2 9 2 12 -2 14 -2 16 -2
drip+room 5 6 7 4 16 -4
drip+socket 2 12 7 -4 8 -4
drip+surface 7 3
drip+water 2 2 4 -2 7 4
drip+we 7 4 16 -2
drip+wet 5 -7 7 9
drip+work 5 -3 7 3
entrance+fall 4 6 6 2 12 -2
entrance+fire 1 5
entrance+fitting 6 24 12 -19
entrance+ice 4 15 11 -2 12 -2
entrance+intruder 6 12 13 -2 14 -4
entrance+key 7 -2 8 -2 9 -2 12 -6 13 30 14 -3 15 -2 16 -4
entrance+lamp 6 -5 8 19 12 -3 14 -2
entrance+lock 6 15 13 -4 14 -2
entrance+loose 4 14 6 -3 12 -6
entrance+masonry 6 10 12 -5 14 2
entrance+much 4 2 12 8 13 -2 14 -2 15 7 16 -3
entrance+noise 6 -12 15 14
entrance+not-close 6 18 12 -9 13 -2 14 -2 15 7
entrance+not-open 6 3 12 -2 13 5
entrance+not-work 6 7 12 -2 13 4
entrance+open 4 -2 7 -2 8 -2 9 -2 12 27 13 -3 14 -5 15 -4 16 -4
entrance+person 1 5 6 3
entrance+spark 15 2
entrance+squeak 6 -3 7 -2 8 -4 9 -2 10 -2 12 29 13 -3 14 -3 16 -4
entrance+surface 12 9
entrance+tree 4 3 6 -2
entrance+we 1 3 4 3 8 -2 12 -3 13 -2 14 5 15 14 16 -9
entrance+work 12 11 16 -2
fall+fitting 3 8 12 9 13 -2 16 -3
fall+heater 8 -2 9 17 12 -4 16 -3
fall+help 4 14 8 -2 12 -4 16 -2
fall+ice 4 2
fall+lamp 8 20 9 -2 12 -3 13 -2 14 -2 16 -3
fall+leak 7 2
fall+loose 4 3 12 -2
fall+masonry 4 8 12 6 14 -2
fall+much 4 -3 5 4 14 3
fall+nobody 14 2
fall+noise 4 -3 15 5
fall+not-close 6 4
fall+not-leave 3 8 12 -2
fall+not-stop 4 -4 5 5
fall+open 4 -5 12 8 14 -2
fall+person 1 6 8 5 12 -2 14 -4 15 3
fall+piece 4 10 12 -4
fall+pipe 4 -5 5 6
fall+railing 4 13 12 -6
fall+room 1 5 4 -9 12 15 14 -3
fall+smoke 1 9 14 -4
fall+soon 4 4 12 -2
fall+spark 15 2
fall+surface 12 15 16 -3
fall+tobacco 1 10 8 -2 14 -4
fall+tree 4 9 12 -4
fall+wall 4 25 5 4 7 -2 8 -2 9 -2 12 -7 13 -2 14 -4 16 -4
fall+water 4 -4 7 6
fall+way 4 17 12 -5 16 -2
fall+we 4 2 12 2 15 4
fall+work 4 -4 7 6
fire+fitting 1 5 16 -2
fire+flood 1 -8 5 -6 16 16
fire+flow 1 3
fire+gas 1 -11 11 17 16 -4
fire+heater 0 4 1 8 9 -4 16 -3
fire+help 1 -4 16 4
fire+ill 0 5 1 -4
fire+inside 1 11 3 -2 10 -5 16 -2
fire+lift 1 11 3 -2 10 -5 16 -2
fire+meter 1 -5 2 9 16 -3
fire+much 1 4 16 -2
fire+open 1 7 16 -2
fire+paper 1 -8 5 -2 16 12
fire+past 1 -4 16 4
fire+person 0 3 1 16 14 -3 16 -7
fire+room 1 6 16 -3
fire+smoke 1 -18 16 18
fire+spark 1 -5 2 9 16 -3
fire+wall 1 7 14 -3
fire+way 1 9 16 -3
fire+we 1 16 16 -8
fitting+flood 5 -3 12 15 16 -9
fitting+floor 4 10 7 5 9 -2 12 -6
fitting+flow 5 3 7 -2 12 4
fitting+heater 2 2 4 6 12 -4
fitting+inside 10 -5 14 7
fitting+key 12 -3 13 9 16 -2
fitting+leak 5 -4 7 7 12 3
fitting+lift 10 -5 14 7
fitting+little 5 -2 7 2 8 -2 12 12 13 -2 16 -2
fitting+lock 6 -2 7 -2 12 -14 13 28 16 -3
fitting+loose 2 2 7 -2 8 -3 9 -2 12 17 13 -3 16 -2
fitting+masonry 4 8 12 -4
fitting+much 1 4 16 -2
fitting+noise 12 -5 15 15
fitting+not-close 6 -3 7 -2 8 -2 9 -2 12 24 13 -2 14 -3 15 -2 16 -3
fitting+not-leave 3 13 12 -3 16 -2
fitting+open 9 9 12 -4 16 -2
fitting+past 5 -3 12 15 16 -9
fitting+person 1 7 6 -3 12 3 14 -2 16 -2
fitting+piece 12 12 16 -3
fitting+pipe 5 2
fitting+room 1 3 6 -3 12 12 14 -2 16 -2
fitting+routine 5 -3 12 15 16 -9
fitting+smell 0 3
fitting+smoke 1 12 12 -2 14 -4
fitting+soon 4 2
fitting+stuck 3 -2 7 -2 8 -2 9 -2 12 27 13 -3 16 -6
fitting+surface 12 14 16 -2
fitting+tree 12 13 16 -3
fitting+wall 2 6 9 -2 12 -2
fitting+water 5 3 7 -2
fitting+way 4 4 7 -2 8 -2 9 -2 12 10 13 -2 16 -2
fitting+we 6 -2 7 3 9 4 12 3 16 -3
fitting+wet 5 -3 7 9 12 -3
fitting+wire 2 3
flood+much 5 9 16 -2
flood+not-open 5 4 7 -2
flood+not-stop 5 6
flood+paper 1 -2 16 2
flood+past 5 -14 12 9 14 -2 16 14
flood+person 5 8 15 -2
flood+pipe 5 2
flood+room 5 22 11 -4 12 -2 16 -7
flood+routine 5 -2 12 10 16 -6
flood+socket 2 13 5 -6 8 -4
flood+surface 5 -3 12 5
flood+water 5 2
flood+way 5 20 12 -2 14 -6 16 -3
flood+we 5 18 14 -3 15 -3 16 -4
floor+flow 5 6
floor+gush 5 5 7 -3
floor+heater 1 2 4 3 5 -2 7 7 9 -2 12 -3
floor+inside 8 -4 10 6
floor+lamp 8 3 10 3
floor+leak 5 -5 7 9 11 -2 12 -2
floor+lift 2 -3 3 6 7 -2 8 -4 10 15 12 -3 14 -2 16 -2
floor+little 5 -6 7 11 10 6
floor+loose 1 3 4 -2
floor+masonry 4 8 12 -3
floor+much 4 -4 5 15 7 -6
floor+not-close 5 2
floor+not-move 3 15 10 -12
floor+not-open 5 2
floor+not-stop 4 -4 5 5
floor+open 5 2
floor+person 2 -6 14 2 15 12 16 -2
floor+power 5 4 7 -4
floor+room 5 10 7 -6
floor+routine 2 -4 10 5
floor+safety 12 3
floor+sewage 5 9 7 -5
floor+shock 2 -5 10 7
floor+smell 1 3
floor+smoke 1 3 4 -2
floor+spark 2 -9 15 18 16 -2
floor+squeak 7 -3 8 -6 9 -2 10 -2 11 -2 12 39 13 -3 14 -3 15 -4 16 -6
floor+wall 4 -4 5 5
floor+water 5 3 7 3
floor+way 4 4 8 6 9 -2 12 -3 14 3
floor+we 2 -3 3 8 7 4 10 -3
floor+wet 7 8 12 -6 14 6
floor+work 7 2
flow+gush 5 4
flow+heater 1 2 5 4 7 -4 9 7 16 -3
flow+lamp 2 10 5 -5 7 -2 8 -2
flow+leak 5 7 7 -4
flow+lift 10 5
flow+much 5 6 7 -6 15 4
flow+noise 5 -5 15 6
flow+not-close 5 3
flow+not-open 5 3
flow+not-work 10 5
flow+open 15 4
flow+person 5 -11 7 2 14 -3 15 19
flow+pipe 7 2
flow+room 5 6 7 2
flow+sewage 5 6
flow+smoke 1 10 11 -8
flow+socket 2 6 7 -2
flow+surface 12 4
flow+wall 5 7 7 -2
flow+water 2 6 5 17 7 -9 8 -2 15 -2
flow+way 5 7 7 -11 14 -3 15 16
flow+we 3 -2 7 4 9 6 10 5 16 -3
gas+gush 0 7 8 -2
gas+heater 7 -2 9 20 13 -5 16 -5
gas+hiss 0 6 16 -2
gas+key 9 9 13 -3 16 -2
gas+lamp 8 -3 11 10 16 -2
gas+leak 0 13 11 -9
gas+meter 7 -2 8 -2 9 -2 12 -2 13 -2 14 -2 16 19
gas+much 0 2
gas+noise 0 3 15 -2
gas+not-stop 0 8 7 -2 11 -3
gas+not-work 11 3
gas+open 0 2
gas+paper 0 2 12 -2 16 12
gas+person 0 15 14 -2 15 -2 16 -3
gas+pipe 0 12 7 -2
gas+power 0 7 8 -2
gas+routine 16 9
gas+smell 0 16 11 -2 14 -4 16 -4
gas+spark 2 -6 11 9
gas+stop 0 -2 16 10
gas+water 9 3
gas+way 0 5 14 -3
gas+we 0 20 9 -2 14 -2 15 -3 16 -4
gush+heater 5 4 9 -2
gush+hiss 5 5
gush+leak 5 2 7 -2
gush+meter 2 -4 5 -3 8 11
gush+move 5 4
gush+much 5 2 7 -2
gush+nobody 5 3
gush+not-close 5 14 7 -11
gush+open 5 4 7 -4
gush+person 5 7
gush+pipe 5 25 7 -21
gush+power 0 5 2 -5 5 -6 7 -3 8 14
gush+room 2 -2 5 2 8 8
gush+wall 5 5
gush+water 5 18 7 -14
gush+way 5 2 7 -2
gush+we 5 8
gush+wet 5 9 7 -4
heater+help 5 -7 7 10 9 2 16 -2
heater+hiss 9 12 16 -2
heater+hot 1 3 2 -3 7 -2 9 18 12 -2 13 -2 16 -3
heater+ill 0 16 1 -5 9 -4
heater+inside 3 4 10 -2
heater+key 9 13 13 -5 16 -3
heater+lamp 0 2
heater+leak 5 7 7 -11 9 12 11 -2 12 5 16 -2
heater+lift 3 4 10 -2
heater+little 7 -3 8 -2 9 10 12 8 13 -2 14 -2 16 -2
heater+loose 1 3 2 4 4 -4 8 -2 9 10 12 -4 16 -2
heater+masonry 4 7 12 -3
heater+monoxide 0 3
heater+much 1 2 5 -3 7 8 9 -4
heater+noise 1 2 2 -2 7 -2 9 23 15 -11 16 -2
heater+not-stop 9 10 16 -2
heater+not-work 7 -2 8 -3 9 27 11 -2 12 -2 13 -2 16 -6
heater+open 9 5 12 -2
heater+person 0 4 1 -3 3 2 9 4 10 -2 16 -2
heater+piece 4 7 9 -2 12 -2
heater+pipe 2 -5 7 -4 9 18 15 -3
heater+room 0 29 7 -3 8 -2 9 -9 12 -2 13 -2 14 -2 16 -3
heater+routine 7 -2 8 -2 9 30 12 -3 13 -2 16 -12
heater+shock 2 5 9 -3
heater+smell 0 5 2 -2 9 12 14 -12
heater+smoke 1 12 4 -4 9 -2 14 -4
heater+socket 2 4 9 -2
heater+spark 1 2 2 -5 9 8
heater+sulphur 0 7 9 -3
heater+wall 2 3
heater+water 5 -4 7 13 9 -3 14 -2
heater+way 1 5 4 6 5 3 7 -3 9 -2 12 -4 14 -3
heater+we 0 6 9 11 12 -2 14 -2 16 -4
heater+wet 5 3 8 -2 9 -10 12 -5 14 24 16 -2
heater+wire 2 6 9 -2 12 -2
heater+work 0 2 9 -2
help+inside 3 9 10 -5
help+lamp 8 9 16 -2
help+lift 3 17 12 -2 15 -2 16 -3
help+much 5 -10 7 13 9 3 16 -2
help+not-open 3 8 10 -3
help+not-work 9 5 16 -2
help+past 1 -5 16 6
help+person 3 7 9 6 10 -2 15 -2 16 -4
help+room 8 -2 9 30 12 -2 16 -15
help+water 5 -8 7 12 9 -2
help+way 4 13 8 2 12 -4 14 -2 16 -3
help+we 9 4 16 -2
help+work 3 -2 10 9 16 -2
hiss+meter 0 4 16 -2
hiss+not-open 3 3
hiss+person 3 4 5 2
hiss+piece 3 5
hiss+pipe 0 3
hiss+room 3 4 5 2
hiss+stuck 3 5
hold+routine 8 -2 12 -2 13 -2 16 14
hot+lamp 2 2 7 -2 8 20 9 -3 11 -2 12 -2 13 -2 16 -4
hot+masonry 2 2
hot+noise 1 4 2 -4
hot+person 2 2
hot+room 2 2
hot+smell 1 3 8 -3
hot+socket 2 10 8 -6
hot+spark 1 4 2 -3
hot+squeak 2 3 8 -2
hotWater+little 9 7
ice+loose 4 2
ice+much 4 13 12 -2 15 -2
ice+way 4 12 14 -2
ill+lamp 0 2
ill+monoxide 0 5
ill+person 0 8 1 -4
ill+smell 0 2
ill+smoke 1 4
ill+way 1 31 7 -2 8 -4 12 -3 13 -2 14 -5 15 -2 16 -5
ill+we 0 8 9 -3
ill+work 0 2
inside+lamp 3 -4 8 3 10 6
inside+lift 1 2 3 2 7 -2 9 -2 10 11 11 -2 12 -3 13 -2 14 10 15 -2 16 -4
inside+loose 3 21 4 -2 7 -2 8 -2 12 -2 13 -2 16 -5
inside+nobody 3 -13 10 14
inside+not-leave 3 6 10 -4
inside+not-move 3 14 10 -10
inside+not-open 3 6 14 -2
inside+not-work 3 8 14 -2
inside+person 3 5 10 -6 14 7
inside+piece 3 2 10 -3 11 4
inside+ringing 3 3 10 -2
inside+smell 3 -2 10 -15 14 24
inside+stuck 3 3 10 10 12 -2 16 -4
inside+tobacco 3 -12 14 13
inside+trapped 3 6 10 -4
inside+water 7 3
inside+we 3 37 4 -2 7 -2 8 -2 9 -2 10 -6 12 -3 13 -2 14 -3 16 -8
intruder+lock 6 4 13 -2
intruder+noise 6 6 15 -4
intruder+not-close 6 18 12 -6 13 -2 15 -3
intruder+not-hold 6 4
intruder+not-work 6 5 13 -3
intruder+wall 6 2
intruder+way 6 6 15 -4
intruder+we 6 6 15 -4
key+leave 8 -2 13 16 16 -5
key+lock 6 2 13 -2
key+loose 7 -2 8 -2 12 -3 13 20 16 -4
key+not-close 6 2 13 -2
key+not-open 3 -2 12 -3 13 16 16 -2
key+not-work 7 -2 8 -3 9 -3 10 -2 11 -2 12 -3 13 25 16 -4
key+person 13 -20 15 -2 16 28
key+room 12 -2 13 13 16 -2
key+routine 13 16 16 -8
key+shock 2 6 13 -3
key+squeak 8 33 12 -4 13 -15 15 -2 16 -3
key+trapped 3 4 13 -3
key+we 3 3 8 -2 9 -2 12 -2 13 19 14 -2 16 -7
lamp+lift 3 -4 8 13 10 6 12 -2 13 -2 16 -2
lamp+not-move 3 14 8 -2 10 -10
lamp+not-work 8 18 9 -2 13 -3 16 -2
lamp+person 8 9
lamp+pipe 7 -5 8 22 9 -2 12 -2 13 -2 16 -3
lamp+room 2 2 8 13 12 -3 16 -2
lamp+shock 2 6 8 -4
lamp+smell 1 6 2 3 8 -6 14 -2
lamp+smoke 1 7 8 -3 14 -2
lamp+socket 2 5 8 3 12 -2
lamp+spark 2 20 8 -8 15 -2 16 -2
lamp+squeak 8 5
lamp+stuck 3 -12 8 4 10 13
lamp+touch 2 3 8 -3
lamp+tree 8 -9 12 21 16 -3
lamp+water 2 15 5 -6 7 -3 8 -2
lamp+way 1 -3 4 -2 7 -2 8 38 9 -3 10 -2 11 -2 12 -4 13 -3 14 -6 15 -2 16 -5
lamp+we 1 -6 8 18 9 -2 14 -2 16 -2
lamp+wire 2 2 8 -2
leak+little 5 -4 7 5 9 -2 11 4 12 7 16 -2
leak+much 5 3 7 5
leak+person 0 2
leak+pipe 5 -3 7 28 8 -2 9 -3 11 -2 12 -3 13 -2 14 -2 16 -5
leak+room 5 22 12 -6 14 -2 16 -2
leak+surface 7 -3 12 8
leak+water 5 2 7 -7 11 9
leak+way 5 5 7 -3
leak+wet 5 -2 7 7 12 -3
leak+work 7 2
leave+lift 3 18 10 -8 16 -3
leave+socket 8 18 12 -2 13 -2 16 -6
leave+we 3 18 10 -8 16 -3
leave+wire 2 3 8 -2
lift+little 7 -2 10 13 12 -3
lift+loose 3 -2 10 10 16 -2
lift+move 10 6
lift+much 10 6
lift+nobody 3 -13 10 26 16 -3
lift+noise 10 20 15 -11
lift+not-close 3 -2 6 -4 10 21 12 -12
lift+not-hold 3 -2 10 10
lift+not-leave 3 6 10 -4
lift+not-move 3 10 7 -2 8 -3 9 -2 10 15 12 -2 13 -2 14 -2 16 -4
lift+not-open 3 11 10 -4
lift+not-work 3 -3 7 -2 8 -3 9 -3 10 30 11 -2 12 -2 13 -2 14 -2 16 -5
lift+open 3 -4 10 5
lift+past 3 9 10 6 12 -2 14 -3 16 -4
lift+person 3 18 7 -2 8 -2 10 2 12 -2 15 -6 16 -4
lift+piece 3 5
lift+ringing 3 3 10 -2
lift+routine 2 -3 3 -5 10 27 14 -2 16 -8
lift+shock 2 -4 10 5
lift+smell 3 -2 10 -15 14 27
lift+smoke 1 11 10 -5 14 -2
lift+squeak 3 -2 7 -2 8 -3 9 -2 10 29 12 -5 13 -2 14 -2 15 -2 16 -3
lift+stuck 3 9
lift+tobacco 3 -12 14 13
lift+trapped 3 6 10 -4
lift+way 3 -3 10 16 14 -6 16 -2
lift+we 2 -2 3 30 7 -2 8 -2 9 -2 12 -2 13 -2 14 -3 15 -2 16 -6
lift+work 3 -2 10 9 16 -2
little+lock 6 -2 7 -3 8 -4 9 -3 10 -2 11 -2 12 -5 13 37 14 -2 15 -2 16 -7
little+loose 7 -2 8 9 9 -2 12 8 13 -3 16 -2
little+past 5 -2 7 3
little+pipe 5 -2 7 3 9 4
little+room 5 -3 7 2 9 4
little+socket 8 12 12 -3
little+squeak 5 -3 8 27 9 -2 12 -9 13 3 15 -2 16 -6
little+wall 7 -2 12 12 14 -2
little+water 5 -6 7 7
little+we 5 -2 7 2
little+wet 5 -4 7 10 12 5 14 -2
little+work 5 -3 7 3
lock+not-close 3 -5 6 14 12 -2 13 -3
lock+not-hold 6 20 8 -2 13 -4 14 -3 16 -3
lock+not-leave 3 6 6 5 7 -2 16 -2
lock+not-work 6 8 13 -3
lock+person 3 5 6 2
lock+room 6 6 16 -2
lock+squeak 8 -2 13 9 16 -2
lock+stuck 3 8 6 -3
lock+wall 6 2
lock+way 6 20 8 -2 13 -3 14 -3 16 -3
loose+masonry 4 -2 12 15
loose+much 4 7 12 -3
loose+nobody 3 -2 10 6
loose+noise 2 -6 8 7
loose+open 4 9 12 -7
loose+person 2 4
loose+piece 4 2
loose+railing 4 10 12 -3
loose+room 12 8
loose+smell 0 2
loose+smoke 1 4 4 -4
loose+socket 2 -6 8 16 12 -3
loose+spark 2 -9 4 12
loose+squeak 4 2
loose+sulphur 0 2
loose+surface 7 -2 12 16 13 -2 16 -3
loose+tree 4 11 6 -3 12 -3
loose+wall 2 9 4 3 12 -4
loose+water 4 -3 5 9 7 -4
loose+way 2 -6 4 22 8 7 12 -3 13 -2 14 -5 16 -3
loose+we 2 3 3 10 4 18 7 -3 8 -4 9 -2 10 5 12 -6 13 -3 14 -5 15 -2 16 -7
loose+wire 2 2 4 -8 8 13
masonry+much 4 6 12 -4
masonry+not-work 11 6
masonry+open 4 7 6 5 12 -5 14 -4
masonry+paper 12 -3 16 14
masonry+person 4 3
masonry+piece 4 17 9 -2 12 -8
masonry+railing 4 3
masonry+room 4 -20 12 35 16 -3
masonry+routine 12 -3 13 -2 16 17
masonry+socket 2 2
masonry+soon 4 29 7 -2 8 -2 9 -2 12 -6 13 -2 14 -2 16 -5
masonry+stuck 4 6 12 -4
masonry+wall 12 2
masonry+way 4 14 9 -2 12 -5 14 -3
masonry+we 4 14 12 7 14 -2 16 -6
meter+paper 16 5
meter+person 16 4
meter+power 2 -4 5 -3 8 11
meter+routine 16 2
meter+smell 0 3 14 -2
meter+spark 1 -5 2 9 16 -3
meter+sulphur 0 5 14 -3
meter+water 2 -12 7 18
meter+we 0 2 14 -2
monoxide+ringing 0 11 1 -4 13 -2
monoxide+room 0 7
monoxide+wall 0 3
move+much 10 6
move+we 7 -2 8 -2 9 -2 12 -2 13 -2 14 -2 15 -2 16 20
move+wet 5 4
much+nobody 14 2
much+noise 5 -5 15 6
much+not-stop 4 -4 5 5
much+open 5 -5 12 16 14 -2 16 -2
much+person 1 5 14 -2
much+piece 4 6 12 -4
much+pipe 4 -3 5 4
much+ringing 7 -2 8 -2 9 -2 12 -3 13 -3 14 -2 15 32 16 -8
much+room 1 2 4 3 5 10 7 -7 9 5 12 -3 14 -2 16 -2
much+smell 1 3 7 -3 8 -2 9 -2 12 -2 13 -2 14 21 15 -3 16 -6
much+smoke 1 14 2 -4 14 -4
much+squeak 12 -10 15 13
much+stuck 4 6 12 -4
much+tree 4 4 12 -2
much+wall 4 -4 5 5
much+water 5 12 7 -2 9 -3
much+way 1 9 2 -4 5 2 7 -2
much+we 4 4 5 4 12 -3
much+wet 5 15 7 -7
much+wire 1 5 2 -4
nobody+not-move 10 4
nobody+not-open 5 5 7 -2 14 -2
nobody+open 3 -6 10 7
nobody+person 5 5
nobody+piece 3 -6 10 7
nobody+ringing 1 -2 13 6
nobody+stuck 3 -13 10 15
nobody+tree 12 -2 14 12 16 -4
nobody+wall 5 3
nobody+water 5 2
nobody+way 14 4
nobody+we 10 8 16 -2
noise+not-close 6 -7 15 9
noise+open 5 -5 15 6
noise+person 3 -2 4 -3 7 -2 8 -2 9 -2 11 -2 12 -3 13 -3 14 -3 15 34 16 -6
noise+pipe 9 8 15 -3
noise+room 15 7
noise+smell 1 3 2 -2
noise+socket 2 -6 8 7
noise+spark 1 4 2 -7 15 5
noise+way 6 6 15 -4
noise+we 4 -3 6 3 8 -2 9 -2 12 -2 13 -2 14 -2 15 21 16 -5
noise+wire 2 -6 8 7
not-close+not-leave 3 3 6 3 12 -4
not-close+not-open 5 3
not-close+not-work 12 10
not-close+open 5 2
not-close+person 12 4
not-close+room 3 -4 5 -2 6 8 9 -2 10 -2 11 -2 12 17 14 -2 16 -2
not-close+wall 6 2
not-close+water 5 3
not-close+way 6 2 12 9 14 -2 15 -2
not-close+we 3 5 6 -2
not-hold+way 6 20 8 -2 13 -3 14 -3 16 -3
not-hold+we 3 -2 10 10
not-leave+not-work 3 -16 16 24
not-leave+person 3 11 7 -2 16 -2
not-leave+room 3 10 6 2 16 -3
not-leave+stuck 3 5 6 -2
not-leave+we 3 6 6 -2 12 -4
not-move+we 3 10 10 -4
not-open+not-work 3 20 9 -2 12 -4 14 -3 16 -2
not-open+open 5 2
not-open+past 1 5
not-open+person 1 5 3 3 14 -3
not-open+piece 3 2 11 2
not-open+room 3 14 12 -3
not-open+smell 1 3
not-open+smoke 1 6 14 -3
not-open+stuck 3 2 11 2
not-open+water 5 5 7 -2
not-open+we 3 8 14 -2
not-stop+pipe 4 -3 5 20 7 -4 12 -2 16 -3
not-stop+wall 4 -5 5 7
not-stop+water 5 11 7 -7
not-work+person 9 5 16 -2
not-work+power 8 -4 11 8
not-work+room 3 16 8 -2 9 -2 11 4 12 -5 13 -2 16 -2
not-work+smell 0 2
not-work+socket 2 -2 7 -3 8 32 9 -3 10 -2 11 -2 12 -3 13 -3 14 -2 15 -2 16 -6
not-work+way 8 5
not-work+we 3 2 8 6 9 5 10 2 14 -2 16 -5
open+person 1 -7 14 8
open+piece 3 -4 10 5
open+power 5 4 7 -4
open+smoke 1 -7 14 8
open+stuck 3 -4 10 5
open+way 1 3 4 5 12 -2 14 -4
open+we 9 9 12 -4 16 -2
open+wet 5 -3 7 4
open+work 12 11 16 -2
paper+room 5 5 16 -4
paper+routine 16 11
paper+smell 0 3 16 -3
paper+smoke 1 -11 16 15
paper+water 7 -12 9 -2 12 -2 16 27
past+person 3 17 10 -3 12 -2 14 -2 16 -4
past+pipe 5 -3 7 5
past+routine 3 -4 5 -2 10 12 12 7 14 -2 16 -7
past+smell 1 5
past+squeak 5 -2 7 3
past+surface 5 -6 12 10
past+water 5 -4 7 -2 12 8
past+way 10 3 12 -5 14 14 16 -4
person+piece 3 5
person+railing 4 3
person+ringing 1 13 3 2 13 -7 15 -2
person+room 1 4 3 5 6 -2 7 3 16 -3
person+routine 3 -3 10 9 13 6 14 -2 16 -4
person+safety 1 3
person+shock 2 6
person+smoke 1 -7 12 -2 14 19 16 -2
person+socket 2 3
person+spark 2 -7 15 14 16 -2
person+stuck 3 9 10 -2
person+sulphur 12 -4 13 -2 14 20 15 -2 16 -5
person+surface 1 8 12 -2 14 -3
person+tobacco 3 -10 14 20
person+trapped 3 9
person+wall 2 5 4 -5 12 -2 14 9 16 -2
person+water 7 3
person+way 1 -13 3 -3 4 -2 5 -7 7 -2 10 10 14 15 15 10 16 -3
person+we 0 12 1 2 4 -5 5 2 7 2 9 2 15 3 16 -10
person+wire 2 4 4 -3
pest+we 8 -3 14 14 16 -3
piece+room 3 4 4 6 12 -4
piece+socket 7 12 8 -4 16 -2
piece+stuck 3 5 8 -3 9 -2 10 -3 12 5 13 -2 16 3
piece+way 4 7 12 -3
piece+we 3 4 4 2 7 -4 10 -5 12 -2 16 10
piece+work 7 -4 16 12
pipe+room 5 2
pipe+smell 0 4
pipe+spark 2 -6 9 11
pipe+squeak 5 -2 7 3
pipe+sulphur 0 5
pipe+wall 4 -5 5 7
pipe+water 5 10 7 -7
pipe+way 5 9 7 -8
pipe+we 7 4
power+room 2 -3 5 -6 8 29 9 -2 12 -3 14 -2 16 -5
power+routine 7 -2 8 31 9 -2 12 -2 13 -2 16 -16
power+shock 2 2
power+socket 8 4
power+water 5 4 7 -4
power+way 8 6
power+wire 2 2
railing+shock 2 4
railing+surface 12 3
railing+wall 4 3
railing+way 4 7
railing+we 4 5
ringing+room 1 11 13 -5
ringing+wall 0 3
ringing+we 0 3
room+routine 8 -2 9 -2 12 -3 13 7 14 -2 16 10
room+safety 1 2
room+shock 2 2
room+smell 0 2 12 -2 14 12 16 -2
room+smoke 4 -2 14 11 16 -2
room+socket 2 4 7 -2 8 10 12 -2 16 -2
room+stuck 3 6 4 2 5 -2 6 -2 7 -2 8 15 9 -2 12 -2 13 -2 14 -2 16 -5
room+sulphur 0 2
room+surface 7 -2 8 -2 9 -2 12 21 14 -2 16 -4
room+tobacco 1 -11 14 14
room+touch 2 3 8 -3
room+wall 4 -9 12 14
room+water 5 8 7 3
room+way 1 2 4 -3 12 -2 14 10
room+we 4 -3 6 -2 7 4 8 -2 9 2 12 11 16 -4
room+work 8 22 12 -6 16 -5
routine+safety 7 -2 8 -3 9 -2 10 -2 12 -5 13 -11 14 -2 16 34
routine+shock 2 -4 10 5
routine+water 7 24 8 -2 16 -13
routine+way 10 7 14 -2 16 -2
routine+we 2 -5 10 7
routine+wire 7 -2 8 29 9 -2 12 -2 13 -3 16 -13
safety+squeak 7 -2 8 -3 10 -2 12 37 13 -8 14 -3 15 -4 16 -8
safety+way 12 7 14 -2
safety+we 7 -2 8 -2 9 -3 12 -6 13 -11 14 -2 15 -2 16 37
shock+socket 2 4 8 -3
shock+touch 2 9 8 -3 11 -3
shock+water 2 7 7 -6
shock+way 2 3
shock+we 2 -3 10 7 11 -2
shock+wire 2 5
smell+smoke 1 17 8 -3 14 -6 16 -2
smell+socket 1 -6 2 12 8 -4
smell+spark 2 8
smell+stuck 2 6
smell+sulphur 0 12 9 -2 14 -3
smell+wall 12 -4 14 22 16 -8
smell+way 1 3 4 -2 7 -3 8 -3 9 -2 12 -3 13 -2 14 23 15 -2 16 -4
smell+we 0 3 7 -2 8 -2 9 -2 12 -2 14 15 16 -3
smell+wire 2 2
smoke+socket 1 -9 2 13 8 -2
smoke+surface 1 8 12 -2 14 -3
smoke+tobacco 1 -21 14 29 16 -2
smoke+way 1 9 2 -3 4 -2 14 6 16 -2
smoke+we 1 7 14 -2
smoke+wire 1 3 2 -3
socket+spark 2 11 8 -2 9 -2
socket+squeak 2 2 8 4
socket+stuck 7 10 8 4 12 -3 16 -3
socket+touch 2 3 8 -3
socket+wall 2 20 8 -11 12 -2 14 -2
socket+water 2 12 7 -6 8 -3
socket+way 2 2 8 5
socket+wet 2 6 8 -2
socket+wire 2 5
socket+work 8 12 11 -7
soon+tree 4 2
spark+stuck 2 9
spark+we 2 11 14 -2
squeak+tree 4 2
squeak+way 12 7 14 -2
stop+water 7 5
stop+we 16 6
stuck+we 3 18 7 -4 8 -2 9 -2 10 -5 13 -2 14 -2 16 3
stuck+work 3 -2 7 -4 8 15 9 -2 11 6 12 -6 13 -2 14 -2 16 4
sulphur+wall 12 -4 13 -2 14 20 15 -2 16 -5
sulphur+we 0 4 14 -3
surface+tobacco 12 -4 14 13 16 -3
surface+wall 8 -2 12 16 14 -3 16 -2
surface+water 5 -4 7 -3 11 6 12 5
surface+we 12 5 14 10 16 -4
surface+wet 5 -2 7 4
tobacco+way 14 15 15 -2 16 -2
tobacco+we 12 -5 13 -2 14 21 15 -2 16 -4
trapped+we 3 15 13 -4 14 -3
tree+way 4 3
wall+water 5 7 7 -2
wall+way 2 3 4 5
wall+we 2 3 5 4
wall+wet 4 -2 5 -2 7 -3 8 -2 9 -2 12 26 13 -2 14 -4 16 -3
wall+wire 2 24 4 -5 8 -9 12 -2 14 -2
water+way 7 10
water+we 2 3 7 3 11 3 16 -2
water+wet 5 10 7 -3 9 -2 14 -2
water+wire 2 5
water+work 4 -3 5 -3 7 7
way+we 2 3 3 -2 4 15 7 -3 8 -4 9 -2 10 -2 11 -2 12 -4 13 5 14 5 15 -4 16 -6
way+wet 5 2 7 -2
way+wire 2 -2 4 -4 6 -2 8 25 12 -2 13 -2 14 -4 16 -3
we+wet 5 3
we+wire 2 16 4 -4 6 -3 8 -2
we+work 7 -4 16 11
~<ab> 14 -5 16 7
~<abe 10 2
~<abf 7 7
~<abg 4 -3 5 2 7 -2 12 3 13 12 16 -6
~<abo 4 -2 12 -2 14 2 15 6 16 -3
~<abs 6 8 9 2 12 -5
~<aft 16 10
~<aga 1 -3 2 -2 5 -2 7 -2 8 -2 12 2 13 -3 14 -2 15 -2 16 18
~<ala 1 4 7 -2 8 -4 9 -2 12 -3 13 8 14 -2 15 11 16 -6
~<all 1 -3 4 -2 5 -3 7 5 8 2 9 -3 10 -2 11 -2 12 -5 13 -3 15 6 16 12
~<am> 1 -2 5 -2 11 2 13 -2 15 5
~<an> 3 8 7 -2 9 -2 10 -7 12 4 15 2 16 -3
~<and 13 -2 14 -2 15 5 16 -2
~<ang 1 3
~<ans 10 -2 12 9 16 -5
~<any 3 -2 6 3 7 -2 8 -2 12 -4 13 -2 14 -2 16 18
~<are 1 3 7 2 8 3 9 -3 10 -2 12 -3 13 -2
~<aro 13 8 16 -2
~<at> 3 -2 4 -2 5 -2 6 -5 8 10 10 -2 12 -9 13 -9 14 8 15 10 16 7
~<auc 1 -7 8 4 16 5
~<auf 3 2 7 -2 9 -2 10 7 12 -2 13 -2 14 10 16 -5
~<aus 0 4 3 2 4 5 5 3 6 -2 7 -3 9 -2 11 -2 12 -7 13 10 14 -5 15 -2 16 -3
~<awa 12 -2 16 13
~<bab 2 -3 9 2 15 6 16 -2
~<bac 3 8 7 5 8 -2 9 -3 11 2 12 -3 13 -3 14 -2 16 2
~<bad 6 -2 12 6
~<bal 1 -2 3 5 7 -2 9 -2 12 6 13 -2 14 8 16 -4
~<ban 2 -4 7 -2 8 -2 12 -4 13 -3 14 -2 15 13 16 9
~<bas 5 2 10 3 15 6 16 -2
~<bat 4 -2 7 5 8 3 13 5 14 -2 16 -5
~<bau 12 7 15 6 16 -3
~<be> 7 5 8 -6 12 7 13 -2 14 -2 15 -2 16 6
~<bed 1 -3 6 -2 12 2 13 4 14 2 16 -2
~<bee 3 6 10 -4 12 -3 13 15 14 -2 15 -3 16 -7
~<beh 12 4 14 7 16 -4
~<bei 0 7 1 -2 2 2 10 2 14 -2 16 -2
~<bek 16 8
~<bel 8 13 10 2 12 -3 13 -7 15 3 16 -2
~<bet 10 4
~<bik 7 -2 8 -2 9 -2 12 -3 13 25 14 -2 16 -7
~<bil 7 -2 16 3
~<bin 3 2 5 -3 14 2 16 4
~<bis 15 3
~<bit 0 4 3 -2 5 -2 7 -2 8 9 9 4 10 -3 11 -2 13 2 15 -3
~<bla 1 12 7 -3 8 17 9 -2 12 2 13 -3 14 -4 15 -3 16 -9
~<ble 9 5 14 2 16 -2
~<bli 2 2 7 -2 8 4 12 2 13 5 14 -2 16 -3
~<blo 1 -2 4 4 12 -3 13 7 14 2 16 -3
~<boi 0 2 5 4 7 -4 9 13 13 -2 16 -4
~<bot 6 -8 14 13
~<box 2 2
~<bra 1 -7 7 -2 8 -2 9 8 12 4 13 6 14 -3 16 4
~<bre 1 14 7 -2 9 18 10 -2 11 -2 12 -3 13 -3 14 -5 15 -2 16 -7
~<bri 4 2 13 3 16 4
~<bro 3 4 5 4 6 -5 7 -4 10 -2 11 -2 12 6 13 -4 14 4 15 -2 16 5
~<buc 5 2
~<bui 1 -2 5 -5 6 3 7 5 9 -2 12 -2 15 6 16 2
~<bul 5 2 8 5
~<bur 1 2 5 4 7 -2 9 -3 13 -2 14 -2 16 8
~<but 8 -3 10 4 11 2 16 -2
~<by> 5 -2 8 -2 9 -2 13 -2 16 11
~<cab 2 -5 8 7
~<cal 8 -2 9 -2 10 6 12 -2 13 -2 14 -2 16 10
~<cam 3 2 4 -3 7 -2 8 -2 9 2 10 -2 12 14 13 -2 14 -2 15 -2
~<can 1 7 3 5 4 -2 5 4 6 2 7 -5 8 -4 9 -3 10 -3 11 -2 12 -7 13 6 14 -5 15 -2 16 10
~<car 3 -2 7 -5 8 17 9 -3 10 -2 12 -6 13 11 14 -4 15 8 16 -12
~<cat 13 -2 16 8
~<cei 2 2 5 3 7 -4 12 5
~<cel 7 -2 13 3 14 5 16 -2
~<cha 13 2 16 4
~<che 16 2
~<chi 13 4
~<cle 12 -2 13 -2 14 2 16 5
~<clo 6 -5 11 3 15 4
~<col 3 7 7 3 9 5 12 -2 13 -2 14 -2 16 -4
~<com 3 -2 5 2 7 -5 8 -2 10 3 11 -2 12 -2 13 -2 15 -2 16 9
~<con 15 6
~<coo 11 4 14 8 15 -4 16 -2
~<cor 1 2 4 2 12 -3 14 3 15 6 16 -2
~<cou 7 -2 8 -4 9 -2 12 7 14 -3 15 4 16 5
~<cov 5 2 7 -2 8 5
~<cra 4 3 7 2 12 5 16 -2
~<cut 7 -2 8 8 9 -2 12 -3 13 -2 14 8
~<da> 4 -2 16 9
~<dac 4 6 12 -2 16 -2
~<dam 5 -5 7 2 16 8
~<dan 12 -5 13 -2 14 -2 15 -2 16 18
~<dar 8 3 16 2
~<das 4 7 5 7 7 -2 12 3 13 3 14 -3 15 -2 16 -5
~<day 1 -3 8 4 9 -2 12 -4 13 -2 15 7 16 2
~<dea 8 2 13 3 16 -2
~<dec 4 8 7 -2 14 2 16 -2
~<def 8 6 10 -2 12 -2 13 3
~<dem 1 3 3 -4 8 -2 10 2 12 3 14 -2 16 2
~<den 1 -6 4 -2 12 2 16 6
~<der 4 2 7 -3 8 -2 9 3 10 3 14 2 16 -5
~<det 13 5
~<die 4 2 9 4 11 -2 12 6 14 2 16 -4
~<dir 7 -2 8 -2 9 -3 11 2 12 4 13 -2 14 -5 16 13
~<dis 7 -3 8 -2 9 -3 10 4 11 5 12 -4 13 22 14 -2 15 -2 16 -10
~<do> 5 2 12 -2 13 -2 16 10
~<doe 3 -3 7 2 9 -2 10 10 11 7 12 -2 13 3 14 -2 15 -2 16 -6
~<don 1 2 6 -4 15 5
~<doo 3 -2 6 4 7 -3 8 -3 9 -2 12 14 13 2 14 -2 15 4 16 -6
~<dow 2 18 3 -2 7 -3 8 -8 10 5 11 -2 12 8 13 -3 14 -3 15 -2 16 -9
~<dra 2 2 4 -2 11 2 14 4
~<dre 9 5
~<dri 4 -2 7 4 8 -3 9 5 11 -2 12 12 13 -4 14 -3 16 -2
~<dro 4 2 9 3 12 -2
~<dru 5 9 7 -5
~<dry 11 3
~<dum 5 2 14 3 16 -2
~<dur 1 2 4 6 8 2 12 -3 14 -2
~<dus 7 4 9 5 14 -4
~<eck 4 2
~<eim 7 2
~<ein 2 2 3 -2 4 -2 11 2 12 3 16 3
~<ele 7 -2 8 2 9 -2 10 8 12 -2 13 -2 14 -2 16 4
~<emp 3 -2 7 6 10 2 16 -2
~<end 1 2
~<ent 6 5 7 -2 8 -2 13 -2 14 7 15 -2 16 -4
~<erd 0 8 10 2 16 -5
~<es> 1 4 2 2 7 -2 8 5 9 -3 10 -3 11 -2 12 -5 13 -3 14 -3 15 -2 16 15
~<etw 13 7
~<eve 1 9 4 -3 8 -3 9 -2 12 -3 13 -5 14 2 15 17 16 -5
~<exp 1 5 10 3 16 -4
~<fah 3 2 8 -2 10 9 12 -2 13 4 14 -2 16 -3
~<fal 4 -3 12 -2 14 7
~<fan 8 7 12 -2 16 -2
~<fas 4 2 12 -2
~<feh 11 3 12 9 13 2 16 -6
~<fel 8 4 11 4 16 -2
~<fen 12 3
~<feu 12 -2 13 11
~<few 9 4
~<fil 5 2 7 -2
~<fir 1 9 5 -2 7 -2 8 -3 9 -2 10 -2 11 -4 12 5 13 10 14 -3 16 -2
~<fix 12 -2 16 10
~<fla 3 -5 4 2 5 2 7 -2 8 4 9 3 10 4 13 -2 16 -3
~<fli 4 -13 8 2 10 5 12 14 16 -2
~<flo 2 -3 5 2 7 -2 8 2 9 -2 10 3 11 -2 15 2
~<flu 1 2 4 -2 7 3 13 3 16 -2
~<fob 13 3
~<for 3 8 5 -4 7 2 9 2 10 -6 12 -3 13 2 16 4
~<fou 4 3 5 3 12 -3 14 5
~<fre 9 6 11 7 12 -2 16 -3
~<fri 7 -3 11 5
~<fro 6 -2 7 -2 8 -2 9 -2 13 2 14 2 15 6
~<ful 4 -2 5 -2 7 6 8 -2 9 -2 12 15 13 -2 14 -3 16 -5
~<fun 8 2 11 2
~<fur 8 -2 12 -4 14 7 16 7
~<fus 8 11 11 -6
~<gan 1 2 15 2
~<gar 4 6 5 -2 7 -2 8 4 9 -4 10 -2 11 -2 12 3 13 -3 14 3 15 -2 16 4
~<gas 0 5 1 -2 7 -2 8 -2 12 -2 13 -3 14 -2 16 11
~<geb 7 12 12 -3 16 -3
~<gef 2 3 4 -3 11 3 12 2
~<geh 3 2 10 3 12 4 13 2 14 -2 16 -3
~<gek 4 7 12 -3 16 -2
~<gel 5 -4 12 12 14 3 16 -3
~<gep 5 3 7 -2 13 5 16 -2
~<ger 7 -3 8 -6 9 -3 10 -2 11 -2 12 -6 13 -3 14 20 15 17 16 -9
~<ges 4 9 7 -3 8 -2 9 -3 12 11 14 -4 16 -6
~<get 2 -2 3 4 5 -2 9 5 12 -6 13 -3 14 -3 16 11
~<gew 9 3 14 2
~<gla 6 3
~<glu 8 6 9 4 16 -2
~<go> 10 4 16 2
~<goe 7 -2 8 -2 12 -2 13 2 15 16 16 -3
~<goi 1 3 8 -12 9 24 12 -2 13 -3 16 -3
~<gon 16 4
~<goo 12 -3 16 10
~<got 3 6 10 -4
~<gra 12 -3 14 13 16 -3
~<gri 1 2 10 6 12 -2 14 5 15 -4 16 -2
~<gro 3 5 4 3 10 -4 12 -2 15 4 16 -2
~<gut 0 6 4 3 7 -2 12 12 13 -2 14 -3 16 -8
~<hab 8 -2 9 -2 12 -3 13 17 14 -2 15 -2
~<hal 2 -3 8 5 11 2
~<han 3 5 4 2 12 -3 13 4 16 -3
~<has 3 5 4 4 5 -2 7 4 9 -2 10 -2 12 -5 13 5 14 -2 15 -3
~<hat 2 2 4 8 10 -2 11 2 12 3 13 -2 16 -3
~<hau 4 -2 6 13 7 -2 8 -2 9 -2 12 5 13 -2 14 -4 15 -3 16 5
~<hav 4 -2 7 -2 12 -3 13 -2 16 11
~<hea 2 -2 3 5 5 -6 7 4 9 12 10 -5 11 2 12 2 13 -2 14 -2 15 -2 16 -4
~<hei 7 -2 8 -2 9 14 12 -2 16 -4
~<hel 1 -2 2 -2 3 -2 5 -3 6 2 7 2 12 -3 13 -2 14 -2 15 -2 16 17
~<her 8 -4 9 5 11 2 12 -2 13 -8 14 -2 15 -2 16 13
~<heu 1 2 4 4 12 -3 13 -3 16 10
~<hig 4 5 7 -2 9 2 12 -5 16 4
~<hil 3 2
~<him 3 9 10 -6
~<hin 3 -6 6 12 10 4 12 -7 14 2
~<hob 11 3
~<hoc 5 18 7 -8 12 -2
~<hof 4 4 8 2 12 -3 13 3 14 2 15 2 16 -6
~<hol 3 6 4 3 10 -3 12 -2
~<hom 12 -3 16 12
~<hos 4 -2 5 -7 7 9
~<hot 7 2 8 -2 9 11 11 2 12 -2 16 -4
~<hou 3 5 4 3 10 -4 12 -2
~<hum 8 26 12 -5 13 -8 15 -2 16 -3
~<hun 7 -2 8 -2 9 -2 10 -3 12 -6 13 -2 14 24 15 3 16 -3
~<ich 3 5 5 -2 6 3 7 -3 8 -4 9 -3 10 -3 11 -2 12 -7 13 -2 14 -4 15 2 16 23
~<im> 3 -2 8 5 14 4 16 -2
~<imm 7 -2 8 3 12 -4 13 -2 16 13
~<in> 2 6 3 3 7 -2 9 -2 10 -3 12 2 13 -3 14 2 16 -3
~<ins 1 -2 6 11 7 -2 8 7 12 -3 14 -2 16 -4
~<int 1 -4 2 -3 8 4 12 -2 13 3 14 5
~<is> 1 3 2 4 7 -2 10 2 14 -5 15 -4 16 2
~<ist 3 -2 4 -4 7 -3 8 9 10 2 11 -2 12 11 13 2 14 -4 15 -3 16 -3
~<it> 7 -3 8 -5 9 -4 10 -3 11 -2 12 -3 13 -2 14 4 15 -4 16 25
~<its 3 -2 4 -2 5 5 6 9 7 -2 9 5 12 -6 14 -2 16 -3
~<jed 6 15 12 -2 13 -2 16 -5
~<jem 3 3
~<jet 2 2 4 -3 12 3
~<kab 2 5 4 -2
~<kam 4 2 13 5 16 -2
~<kan 6 7 12 -5 15 7 16 -2
~<kap 7 -2 9 -2 13 -3 14 -2 16 12
~<kee 3 -4 8 -11 9 16 10 -2 11 -2 12 -5 13 14 15 -2
~<kei 7 8 8 -3 9 6 11 3 12 -4 13 -3 14 -2 15 3
~<kel 3 -2 7 -2 8 9 9 -2 12 -2 13 2 14 7 15 -2 16 -6
~<key 12 -3 13 5 15 -2 16 7
~<kid 5 -4 15 7
~<kin 2 2
~<kit 5 3 8 -2 9 -2 12 -2 13 -2 14 -2 16 15
~<kle 12 13 13 -2 14 -2 16 -3
~<kli 13 12 16 -3
~<klo 7 20 12 -4 13 -2 15 -2 16 -3
~<kna 12 6 15 2
~<kno 4 -2 7 7 9 4 11 3 12 -2 15 -3 16 -2
~<kom 1 2 2 2 4 3 6 8 7 -2 8 -3 9 -3 10 4 11 -2 12 -5 13 -4 14 -3 15 -2 16 5
~<kri 2 2
~<kuc 1 3
~<kuh 11 9 16 -2
~<lam 1 -2 2 5 8 13 10 -6 16 -2
~<lan 8 4 10 3
~<las 5 -4 8 -2 9 4 13 -2 14 -2 15 -2 16 13
~<lat 7 -2 10 2 12 -5 15 11 16 2
~<lau 8 -2 11 2 12 -2 14 3 15 3 16 -4
~<lea 7 14 8 -2 13 -3 15 -2 16 -5
~<lee 1 2 10 4
~<lef 1 -2 12 -2 14 7 16 2
~<let 1 -7 12 11 16 3
~<leu 7 -2 8 6
~<lic 8 5
~<lie 2 2 8 -5 12 -2 14 19 16 -3
~<lif 3 4 7 -2 8 -5 9 -2 10 26 12 -4 13 -2 15 -3 16 -5
~<lig 7 -2 8 -8 9 15 10 6 11 4 12 3 13 -3 14 -3 15 -2 16 -5
~<lik 5 2 7 -2 8 -2 12 -3 13 -2 14 -2 16 14
~<lit 10 3 11 2
~<liv 10 2
~<loc 3 5 4 -7 6 3 7 -2 8 -2 9 -2 12 5 13 15 14 -2 15 -2 16 -7
~<loo 2 -4 8 4 12 -3 13 -2 14 -2 15 -2 16 9
~<los 8 2 12 2 13 4 16 -2
~<lou 6 -4 11 4 12 -2 15 12 16 -3
~<luf 1 2
~<mac 1 2 11 8 15 -2
~<mai 5 4 6 3
~<mak 10 5 13 11 15 -6 16 -2
~<man 8 3
~<mar 9 -4 12 4 16 5
~<mat 7 -2 12 17 13 -2 16 -5
~<me> 4 11 7 -2 8 -2 12 -2 13 -2 14 -3 16 7
~<meh 4 5 5 2 12 -2
~<mei 3 3 6 5 8 2 12 -6
~<met 2 -4 7 6
~<mic 7 -2 8 -3 9 -2 11 2 12 -3 13 20 16 -8
~<min 3 2 5 2 10 -2 13 3
~<mir 4 -3 10 2 12 2 16 2
~<mit 15 2 16 6
~<mon 2 -2 8 -2 10 5 12 -2 13 -2 16 11
~<mor 3 -2 4 6 5 -2 7 7 12 -3 14 -5 16 3
~<mos 12 19 13 -2 14 -2 16 -5
~<mov 3 4 16 5
~<mul 1 4
~<mus 4 2 7 2 8 -3 12 11 13 -3 14 -3 15 8 16 -10
~<my> 7 -2 8 -2 9 -2 12 -4 13 -2 14 -3 15 -2 16 17
~<nac 0 4 5 -2 9 -2 13 -2 15 15 16 -8
~<nas 12 6
~<neb 5 -2 15 7
~<nee 2 -4 7 2 10 -2 11 -2 12 11 13 2 14 2 15 -3
~<nei 1 -7 13 -8 14 6 15 3 16 8
~<neu 7 -4 8 -4 9 -4 10 -2 11 -2 12 -6 14 -3 15 -3 16 33
~<new 5 -2 7 -3 8 -2 9 -3 10 -2 11 -2 12 9 13 4 14 -5 15 -3 16 14
~<nex 12 -2 13 -3 14 6 15 2
~<nic 1 -3 9 9 10 4 11 4 12 -4 13 -2 16 -3
~<nie 16 10
~<nig 1 -2 3 -2 7 5 8 12 9 -3 10 -2 11 -2 12 -8 13 -9 14 -3 15 19
~<no> 5 -4 7 8 8 3 9 13 12 -4 13 -3 14 -3 15 -2 16 -2
~<nob 16 8
~<noc 7 -2 8 -3 12 4 13 -2 16 10
~<noi 10 6 15 -2
~<not 10 5 12 -3 16 5
~<now 5 -2 16 10
~<nur 8 -2 12 7 15 4 16 -5
~<obe 4 2
~<of> 1 2 7 -4 8 -2 12 4 13 5 14 4 16 -3
~<off 5 5 6 6 7 -4 10 -2 12 -5 13 -2 14 -3 15 6
~<ohn 6 15 11 2 12 -2 13 -2 16 -5
~<old 3 8 10 -6 14 7 16 -2
~<on> 1 6 3 3 5 -2 7 3 8 3 9 -2 11 -3 13 -4
~<one 4 2
~<onl 7 -7 8 2 9 13 12 -2 16 -2
~<ope 6 3 12 6 14 -4 15 -2 16 -2
~<our 1 -2 5 2 7 -2 8 2 9 -2 12 5 14 2 16 2
~<out 5 -2 7 -2 8 -6 9 9 10 3 12 -6 13 17 14 -3 15 -3 16 -5
~<ove 1 3 5 4 7 -4 8 -2 9 -3 11 6 12 -2 14 2 16 -2
~<pai 12 7
~<pan 4 6 12 -4
~<par 3 -2 7 -6 8 17 9 -4 10 -2 11 -2 12 -3 13 20 14 -4 15 -3 16 -4
~<pat 12 2 14 3
~<pay 5 -5 7 -2 8 -2 12 -4 13 -2 16 24
~<peo 13 -2 14 3 15 2
~<per 16 4
~<pie 4 3 11 3 12 -2
~<pip 2 -2 5 3 7 9 15 -3 16 -2
~<pla 4 3 5 2 7 -2 12 -2
~<ple 5 -4 6 -2 7 2 8 -2 9 -2 10 -2 12 -3 16 17
~<plu 7 2 16 3
~<pow 2 24 7 -2 9 -2 12 -4 13 -2 14 -2 16 -7
~<pra 2 -2 7 -2 12 -2 13 6 16 3
~<pre 7 4
~<pro 6 -3 8 -2 9 -2 13 -2 14 -2 16 18
~<pud 2 2 8 -2 9 -4 12 -2 14 11
~<put 12 2 16 4
~<qua 1 4 3 5 10 -4 14 -2
~<qui 10 3 12 5 16 -2
~<rad 5 3 7 -2 9 14 12 -2 14 -4 16 -2
~<rai 7 -2 8 -2 9 -4 12 22 13 -2 14 -2 16 -5
~<rat 14 6
~<rau 1 6 3 3 7 -2 9 -2 10 -3 12 -2 13 7 14 -2 15 -2 16 2
~<rea 6 3 9 4 12 -2 14 -2
~<rei 4 14 10 -2 12 -6
~<rep 2 -4 7 6 10 3 12 4 16 -3
~<ric 5 -7 7 8 10 2
~<rie 2 2 7 2
~<rin 13 -3 16 11
~<ris 5 2 7 -2 12 8 16 -2
~<roh 5 2 7 9 16 -2
~<roo 8 -2 9 -3 12 6 13 -2 14 3
~<run 4 5 5 2 12 -2 14 -2 15 5 16 -2
~<saf 16 3
~<sch 1 -2 3 -2 6 4 7 -2 9 -4 12 10 16 3
~<sec 8 2
~<see 1 3 7 -4 8 -2 9 -2 12 -4 13 -2 14 -3 15 -2 16 22
~<seh 1 3 10 3 14 -2
~<sei 1 2 4 3 10 2 12 -3 13 -2 14 2 16 -2
~<she 12 -3 13 22 16 -7
~<sho 2 6 5 -8 7 9 8 -2 10 2 11 2 12 -3 13 -4 14 -4 15 4
~<shu 12 3 15 9 16 -5
~<sic 0 6 1 -2 4 8 7 3 9 2 12 -3 13 -2 14 -3 16 -7
~<sie 0 8 16 -4
~<sin 7 7 9 -2 12 -2 16 6
~<sit 3 3 10 -3
~<sla 4 6 8 -2 12 2 13 -4 15 9 16 -4
~<slo 10 3
~<sma 6 3 9 -3 12 6
~<sme 0 2 9 2 14 5 16 -3
~<smo 1 3 3 -3 11 -2 12 -2 13 12 14 7 15 -3 16 -4
~<so> 6 -4 9 8 15 5 16 -3
~<soa 5 2
~<soc 8 10 16 -2
~<som 2 -8 3 -3 7 -2 8 -2 9 -2 10 -2 11 -2 12 -6 13 8 14 6 15 -4 16 21
~<son 15 8 16 -2
~<spa 12 -2 14 -2 15 -2 16 11
~<spi 3 -7 10 9 11 2 12 -2 14 3
~<spr 4 -3 5 -8 7 11 9 2 11 3 16 -2
~<spu 7 6 12 -2 16 -2
~<squ 12 10 13 -2 16 -2
~<sta 1 3 4 5 7 -2 8 4 9 -2 12 -2 13 -2 15 2 16 -5
~<ste 5 5 7 -3 8 2 12 2 13 -2 14 -2
~<sti 1 -2 8 -2 12 -3 14 8 16 6
~<sto 3 -2 7 -2 8 15 11 7 12 -6 14 -7 16 -7
~<str 6 2 7 -3 8 2 12 -2 13 4 14 5 16 -3
~<stu 3 2 8 -2 10 -2 13 -2 15 5
~<sup 16 10
~<tag 0 6 1 -3 5 -2 7 2 8 4 16 -4
~<tak 7 5 8 -5 11 2 12 10 16 -4
~<tap 7 12 9 -2 12 2 16 -3
~<tes 8 -2 12 -2 13 6 16 6
~<tha 1 -2 8 -2 12 -3 13 -3 16 18
~<the 12 5 16 -4
~<thi 1 3 3 2 7 6 9 -2 10 -2 12 -2 14 -2 16 -2
~<thr 5 8 7 -4 14 5 16 -2
~<tie 5 12 7 -4
~<til 4 -6 12 14 16 -2
~<to> 7 2 8 -2 9 -2 13 -4 15 -3 16 13
~<tod 4 3
~<toi 5 2 7 11 12 -2 16 -2
~<too 8 2 9 4
~<top 1 2 4 -4 12 3
~<tra 8 13 12 -2 13 -7
~<tre 4 4 7 -2 8 -4 12 6 14 3 16 -3
~<tro 1 2 9 2 11 2
~<tur 3 3 4 -2 5 6 6 2 7 -4 11 -2 12 2 14 -2 16 -2
~<two 4 -2 12 2
~<ube 4 3 14 3 15 2
~<uhr 14 -5 16 9
~<und 3 -2 4 8 5 2 8 -2 10 2 12 -4 16 -3
~<unl 7 -2 12 -2 13 21 16 -7
~<uns 3 5 10 -2 12 -2 14 2 15 2 16 -3
~<unt 2 -3 4 -2 8 2 9 -2 12 -3 13 -2 14 -2 15 5 16 8
~<up> 4 4 5 5 7 -2 8 -2 11 7 12 -4 16 -2
~<ups 2 -3 5 3 15 9 16 -2
~<urg 16 8
~<us> 12 -2 13 -2 15 12
~<val 5 7
~<ver 1 -3 8 5 9 -2 11 5 12 -3 13 4 14 4 15 -4 16 -2
~<vol 14 8 16 -2
~<vom 1 -7 4 5 8 9 12 -3 14 -2 16 3
~<von 3 2 4 3 12 -3 14 -2 15 4
~<vor 4 13 8 3 12 -7
~<wac 7 17 8 -2 9 -2 12 3 13 -3 16 -5
~<wal 4 -2 5 2 7 -2 12 7 14 8 16 -4
~<wan 3 -2 4 9 7 -2 8 -2 14 -3 15 -2 16 4
~<war 6 -2 7 -3 8 -2 9 14 10 -2 11 3 12 4 13 -3 14 -3 15 -2 16 2
~<was 5 4 7 9 8 -4 11 3 12 -3 15 -2 16 -2
~<wat 4 -2 5 6 7 14 8 -2 9 8 12 -3 13 -2 14 -2 15 -2 16 -6
~<we> 2 -2 3 3 8 -2 9 5 10 -3 12 -4 14 -2 16 10
~<wee 14 -2 15 6 16 -2
~<weg 8 -2 9 -2 12 -2 13 -2 15 7 16 8
~<wen 2 3
~<wer 1 -7 2 -2 4 -2 7 2 8 -2 10 -2 11 -2 12 9 14 -4 15 11 16 4
~<wet 5 -2 7 -3 8 -2 9 -2 12 24 13 -2 16 -7
~<whe 7 2 8 9 9 -4 10 5 11 -5 13 6 14 -3 15 -3 16 -2
~<who 5 -7 7 4 9 -2 12 -3 16 17
~<wie 7 -2 8 -2 12 -7 13 -3 14 20 15 -2 16 2
~<wil 2 -2 7 6 8 -2 10 3 12 -3 13 -2 14 -2 16 8
~<win 4 6 12 4 16 -2
~<wir 4 -2 7 -2 8 3 9 -3 11 2 12 -4 13 -3 14 -3 15 2 16 8
~<wit 2 -2 3 -2 5 2 10 3
~<woc 14 2
~<woh 0 6 1 2 3 2 5 -2 6 7 9 11 12 -6 13 -2 14 -2 15 -2 16 -10
~<won 9 2 11 3 12 9 14 -4 16 -3
~<wor 3 -6 4 -2 5 -2 7 2 8 4 12 -4 13 -2 14 -2 15 -2 16 16
~<yar 2 25 5 3 7 -2 8 -9 12 -3 14 -2 16 -5
~<yea 5 -6 12 3 16 6
~<you 1 -2 6 4 12 -3 13 -2 14 -2 16 11
~<zah 1 -10 16 11
~<zei 9 6 11 3 16 -2
~<zie 4 5 7 -2 12 -3 14 2 16 -2
~<zu> 6 -2 8 8 12 3 13 -2 14 -2 15 -2 16 2
~<zwe 3 7 8 2 12 -2 16 -2
~<але 2 -2 9 5 11 2 16 -3
~<бал 12 2 14 6 16 -2
~<бат 1 -3 9 9 13 4 15 -3
~<бач 5 -2 7 6
~<без 6 4 16 2
~<бои 9 2
~<буд 7 -3 8 5 9 -2 12 -4 13 -3 14 -2 15 -2 16 16
~<бє> 5 8 7 -7 11 3
~<біл 6 -2 8 7 10 -4 12 8 16 -3
~<ван 5 -5 7 7 10 7 12 4 14 -2 16 -4
~<вел 12 -2 13 16 16 -4
~<вес 5 -2 15 12 16 -3
~<веч 1 2
~<вже 5 3 7 -4 9 12 12 -3 13 -2 16 3
~<виб 3 4 8 15 11 -2 12 -2 13 -2 16 -5
~<вии 3 4
~<вим 8 9 10 8 12 -2 13 -2 16 -4
~<вип 2 6 4 11 8 -4 12 -3 16 -2
~<вис 4 2
~<вит 3 10 10 -5 11 6 16 -3
~<вми 8 5 9 2 11 2
~<вог 1 4 11 -3 12 -3 13 18 16 -8
~<вод 5 4 7 16 8 -3 12 -3 13 -2 14 -2 15 -2 16 -5
~<впа 4 2
~<все 3 -5 10 4 12 -2 13 -2 16 14
~<вст 5 28 7 -2 8 -2 12 -7 13 2 14 -2 16 -8
~<вхо 4 2 8 3 13 2
~<вхі 12 7 16 -2
~<від 0 7 1 -2 4 -2 5 14 7 -4 8 -3 9 -7 10 -2 12 3 13 -2 15 -3 16 2
~<вік 1 3 12 5 14 -2 15 2
~<газ 0 12 7 -2 9 -6 12 -2 13 -2 16 9
~<гар 7 -2 9 14 12 -2 16 -3
~<гол 0 2
~<гор 1 2 11 6 14 -2
~<грі 11 3
~<гуд 7 17 8 -3 9 -2 10 3 11 2 12 -3 13 -2 14 -2 16 -5
~<дат 1 -4 8 2 13 4
~<дах 4 5 5 8 7 -2 12 -5 16 -2
~<две 6 5 7 -2 8 -3 9 -2 13 10 14 -3 15 3 16 -3
~<дво 1 -3 5 2 7 -3 9 -3 10 -2 11 -2 12 19 13 10 14 2 15 -2 16 -12
~<ден 1 -2 12 -2 15 11 16 -4
~<дер 12 2 14 2 16 -2
~<дим 1 2 13 3 14 3 16 -2
~<дня 15 2
~<дов 10 3 12 -2 16 3
~<дом 13 7
~<доп 3 3 10 -2 16 7
~<дро 2 7 8 -3
~<дуж 9 2 10 2 12 -3 15 4
~<душ 7 24 8 -2 12 -5 13 -2 16 -6
~<дяк 8 -2 9 -2 12 -4 13 -3 14 -2 15 -2 16 21
~<еле 2 3 8 11 16 -7
~<за> 7 -2 16 5
~<зав 2 -2 4 14 7 -3 8 7 9 -2 12 -7 13 -3 14 -4 15 -2 16 8
~<заг 1 4 11 -3 13 7 16 -3
~<зак 5 2 6 -2 7 3 12 4 16 -2
~<зал 2 3 7 2
~<зам 2 5 3 3 6 12 7 -2 8 2 9 -2 12 -8 13 6 14 -2 15 -2 16 -5
~<зап 2 -2 3 -2 7 2 8 6 9 4 10 3 12 -3 14 2 15 -2 16 -5
~<зас 3 7 7 8 12 -2 16 -5
~<зат 12 4
~<зах 3 3
~<зач 6 -6 10 2 12 7 16 5
~<заі 12 8 13 5 14 -2 16 -3
~<зве 5 2 7 -2 8 -2 9 -2 12 -3 13 -2 14 -2 15 24 16 -7
~<зла 10 2 11 3 12 7 14 -3 16 -4
~<змі 12 -7 13 23 14 -2 15 -2 16 -6
~<зі> 2 7 5 2 7 3 8 -4 12 -2
~<зір 4 4 5 6 6 2 7 -4 12 -2
~<иде 1 3
~<каб 2 17 3 20 7 -2 8 3 9 -2 10 -11 12 -4 13 -3 14 -4 15 -2 16 -7
~<кап 9 2
~<ква 0 10 6 8 7 -3 8 -2 9 -5 16 -3
~<клю 6 2 12 -2 13 13 16 -4
~<кол 3 -2 7 5 8 4 10 2 11 -3 12 -4 13 -3 14 -4 15 -2 16 13
~<кон 1 -7 2 -2 11 10 14 9 16 -3
~<кор 2 6 5 2 7 -4 8 9 14 -2 15 -2 16 -4
~<кот 0 15 7 -2 8 -2 9 8 12 -2 13 -2 14 -2 16 -5
~<кра 5 5 7 4 16 -3
~<кри 3 4 7 -2 13 -2 15 11 16 -3
~<кух 4 -2 12 2
~<кім 5 11 7 -2 12 -3
~<лам 8 23 9 -2 10 -5 12 -3 13 -2 16 -4
~<лед 1 -7 9 3 11 8
~<леж 2 23 7 -2 8 -5 12 -2 13 -2 16 -5
~<ллє 5 3
~<ліф 3 18 7 -3 9 -3 10 17 11 -2 12 -5 13 -3 14 -3 15 -3 16 -8
~<ліч 2 2
~<маб 12 -2 14 8
~<маш 1 3 7 -4 11 6 13 -2 15 5 16 -2
~<ми> 3 6 7 -2 8 -2 9 -2 12 -3 13 -2 14 -2 15 -2 16 12
~<мии 5 4 7 -4
~<мож 3 5 4 11 5 2 7 -4 8 -2 9 -2 10 2 12 -6 13 -2 14 -4 16 3
~<між 3 8 6 -4 12 6 16 -3
~<на> 1 3 2 7 3 -4 7 -3 8 -4 9 -3 10 5 11 -2 12 9 13 4 14 4 15 -3 16 -12
~<над 4 6 9 2
~<нам 0 16 4 -2 9 -8 11 3
~<нап 8 21 9 -2 12 -3 13 -2 16 -8
~<нас 3 9 5 4 10 -5 16 -2
~<не> 0 -2 2 -2 4 -2 5 7 10 5 11 5 12 -5 14 -3 15 -3
~<нем 7 8 8 6 9 9 10 -2 11 -2 12 -4 13 -3 14 -3 15 -2
~<ніч 7 -2 8 -2 9 -2 12 -3 13 -2 14 -2 16 19
~<опа 7 -2 9 14 16 -3
~<пал 1 2
~<пар 7 -2 8 -2 9 -2 12 2 13 -4 15 -2 16 15
~<пах 1 2
~<пер 2 13 3 -4 5 3 7 -5 9 -3 11 -2 12 3 13 -4 14 3 15 -2 16 -2
~<пла 1 -21 5 3 16 22
~<пли 1 3 4 -3 11 3 12 8 16 -3
~<пов 1 3 3 3 4 6 7 -3 9 -2 10 9 12 -3 13 2 14 -2 15 -2 16 -8
~<пог 0 14 5 -3 7 5 9 -8 11 5 12 -2 13 -2 16 -4
~<пож 1 -7 7 -2 8 -2 10 -2 12 16 13 -2 14 -2 15 -2 16 11
~<пок 9 4 12 -2 14 9 16 -2
~<пос 7 -2 9 -2 12 -3 13 -2 14 24 15 -2 16 -6
~<пот 16 3
~<поф 12 20 13 -2 16 -4
~<пош 12 2 13 4
~<пра 7 -3 10 3 11 7 12 -2 16 -3
~<при 1 -17 6 -2 7 -2 8 -2 9 -2 10 5 12 -3 13 -2 14 7 16 25
~<про 2 -3 5 6 8 6 9 -2 10 4 12 -6 13 9 14 -2 15 -2 16 -6
~<пят 3 7 10 2 16 -4
~<під 5 6 6 3 7 -4 12 6 13 -2 14 2 16 -3
~<піс 5 -2 12 -2 13 -2 16 13
~<піш 1 6 10 3 11 -5
~<рак 5 3 7 6 16 -3
~<роз 2 7 6 -2 7 -3 9 -2 12 -3 13 -2 14 15
~<сві 1 -3 8 13 9 -2 10 3 12 -2 13 -2 14 -2 16 -3
~<скл 4 10 6 -2 12 -3
~<скр 12 12 13 3 15 -4 16 -2
~<сме 10 -3 14 7
~<смі 1 2 7 -2 12 -2 14 15 16 -4
~<соб 3 3 7 -2 8 -2 9 -2 10 -2 12 -2 13 -2 14 -2 15 13 16 4
~<спа 2 2 15 2 16 -2
~<сте 4 2 7 -3 8 -2 9 -2 12 18 13 -2 15 -2 16 -6
~<сто 5 -6 7 8 10 2
~<стр 2 4
~<сті 2 3 4 9 7 -3 8 -5 9 -3 10 -2 11 -2 12 8 13 -4 14 13 15 -3 16 -9
~<сус 1 4 15 7 16 -3
~<схо 3 -2 5 -6 7 6 8 -3 10 3 13 -2 14 12 15 -2 16 -4
~<тер 9 4 16 7
~<теч 5 5 11 3
~<тиж 9 14 12 -2 16 -4
~<тре 8 7 12 9 13 -2 16 -4
~<три 6 7
~<тро 4 2 12 2 13 5 16 -2
~<тру 5 6 7 12 8 -2 12 -2 13 -2 16 -5
~<трі 4 2 7 18 8 -2 11 -2 12 2 13 -2 14 -2 16 -7
~<тяг 1 -2 11 7 14 2 16 -2
~<уні 7 11 16 -3
~<ход 3 -2 10 9 14 -3
~<хол 7 10 9 -3 11 6 12 -2 16 -3
~<хто 3 5
~<шла 5 3 7 -3
~<шма 4 2
~<шос 3 6 7 -2 8 -2 9 -2 12 -3 13 -2 14 -2 16 11
~<шум 9 8 15 -3
~<щос 1 4 7 -2 8 -2 12 -3 13 -2 14 15 16 -5
~<іде 3 2 10 5
~<із> 3 9 10 -5 12 -2 14 6 16 -3
~<іск 11 3
~abe> 7 -2 8 -2 9 -2 12 -3 13 20 14 -2 15 -2
~abel 2 4 4 -2 8 11 16 -4
~aber 10 2
~abfl 7 7
~abge 4 -3 5 2 7 -2 12 4 13 13 16 -6
~able 2 -5 8 7
~abov 4 -3 12 -2 14 3 15 7 16 -2
~aby> 2 -3 9 2 15 6 16 -2
~ach> 4 10 6 2 8 -2 11 3 13 -2 14 -3 16 -6
~achb 0 6 15 3 16 -4
~ache 4 -3 12 3
~achi 1 2 11 6
~acht 1 2 2 -2 5 -2 7 -2 9 -2 10 -3 11 2 12 -4 13 -2 15 24 16 -6
~ack> 1 10 3 5 7 2 8 12 9 -4 10 -2 11 -2 12 3 13 -5 14 -5 15 -4 16 -6
~acke 3 -7 7 16 8 -2 10 6 13 -3 14 -2 15 -2 16 -5
~ade> 13 -2 16 6
~aden 1 -7 12 2 16 8
~adia 5 3 7 -2 9 14 12 -2 14 -4 16 -2
~adin 5 3
~afte 16 10
~agai 1 -3 2 -2 5 -2 7 -2 8 -2 12 2 13 -3 14 -2 15 -2 16 18
~age> 4 5 5 5 7 -5 8 5 9 -4 12 -5 14 4 15 -2 16 2
~agen 3 5 4 2 6 3 8 -2 12 4 13 -2 16 -4
~ahle 8 3 16 4
~ahr> 1 -8 4 4 12 7 16 3
~ahrs 3 3 10 9 16 -2
~ahrt 10 2
~ain> 2 -2 4 -2 7 2 8 -3 9 -3 12 14 13 -4 14 -5 15 -3 16 6
~ains 1 2 5 -2 7 -6 9 -3 12 5 14 7
~aint 12 7
~air> 4 11 14 -3 16 -2
~airs 1 10 2 -2 5 3 7 -2 9 -2 12 -3 14 -3 15 5 16 -4
~airw 1 -7 14 8
~aked 5 2
~akes 3 -2 4 -2 7 3 8 -5 9 -2 10 11 12 6 13 -2 14 -2 15 7 16 -9
~akin 7 3 9 5 12 -2
~aks> 7 -3 9 -3 11 4 12 12 13 -2 16 -2
~alar 1 4 7 -2 8 -4 9 -2 12 -3 13 8 14 -2 15 10 16 -6
~alco 1 -2 3 7 9 -2 12 -2 13 -2 14 10 16 -3
~alko 12 11 16 -2
~all> 1 -2 2 -2 4 -2 8 5 9 -4 10 -2 11 -2 12 2 14 3 15 3 16 6
~alle 4 -4 5 -5 7 5 10 4 12 3 13 -2 16 4
~allt 14 3
~allw 5 2
~almt 1 4 14 -2
~alt> 9 16 10 2 12 -2 16 -9
~alte 2 2 7 -2 8 9
~alve 5 7
~ame> 4 -3 7 -2 8 -2 9 2 10 -2 12 13 14 -2 15 -2
~amme 11 4 15 6 16 -4
~amp> 2 4 8 6 16 -3
~ampe 2 4 8 8 10 -6 15 2
~ance 6 -7 7 -2 8 -2 12 11 13 -2 14 8
~and> 4 3 9 -2 12 2 14 -3 15 4
~ande 4 2 12 9 16 -2
~andi 8 4
~andl 3 3
~anel 4 6 12 -3
~ang> 2 -4 4 2 7 -2 12 -2 13 5 15 11 16 -4
~ange 3 5 4 -2 12 -2 13 7
~angi 2 3
~angs 2 -4 8 4 10 2 12 -2 15 9 16 -5
~angt 4 5 10 2 12 -2
~ank> 7 -2 8 -2 11 7 12 -3 13 -2 16 9
~anke 12 -5 13 -2 14 -2 15 -2 16 18
~anks 1 -2 13 -2 16 9
~ann> 6 6 8 -2 12 -6 15 5 16 2
~annt 1 2 8 4
~ant> 1 9 3 2 4 -2 5 5 7 -4 8 -3 9 -2 11 -2 12 -5 13 9 14 -5 15 2
~any> 3 -2 6 2 8 -2 9 -2 12 -4 13 -2 14 -2 16 19
~anz> 1 2
~anze 3 -6 10 7 15 2
~appe 8 -3 9 -4 10 -2 11 -2 12 -4 13 21 14 -2 15 -2 16 2
~aput 7 -2 9 -2 13 -3 14 -2 16 12
~arag 4 5 5 6 7 -4 8 5 9 -4 12 2 13 -2 14 4 15 -2 16 -5
~ard> 2 20 5 2 7 -2 8 -8 9 -2 12 2 13 -2 14 -4 15 2 16 -5
~arde 13 -2 14 -2 16 11
~ards 12 4
~are> 1 3 5 -2 7 2 8 3 9 -3 10 -2 12 -4
~aret 14 3
~arin 0 7 7 -2 8 -2 9 -3 12 -2 13 23 14 -2 15 -2 16 -13
~ark> 7 -4 8 25 9 -5 13 4 14 -2 15 -3 16 -9
~arke 5 -2 8 -2 12 4 13 -2 14 -2 16 10
~arm> 1 3 7 -8 8 -4 9 6 11 2 12 -3 13 6 14 -2 15 13 16 -7
~arn> 15 5
~arou 13 8 16 -2
~art> 7 -2 11 2 15 6 16 -2
~arte 3 6 9 3 10 -5
~asch 11 8 12 -2 15 -2 16 -2
~ase> 5 -4 6 -2 7 3 8 -2 9 -2 10 -2 12 -3 16 16
~asem 10 4
~ashe 1 -3 6 3 9 2 11 12 12 -2 14 -2 16 -3
~ashi 1 2 11 3
~asin 7 3
~ass> 6 2 12 -2 14 7 16 -2
~asse 5 5 7 11 8 -2 9 5 12 -2 13 -3 14 -3 16 -7
~asst 9 7 16 -2
~ast> 4 2 5 -5 9 -2 12 -2 13 7 14 -2 15 -4 16 13
~aste 4 2 7 13 8 -2 9 -2 12 -2 13 2 14 -2 16 -5
~asti 1 2
~asza 16 4
~atch 12 2
~ate> 4 -2 12 -8 13 14 15 11 16 -7
~ater 4 -2 5 6 7 12 8 -2 9 7 12 -3 13 -2 14 -2 15 -2 16 -5
~ath> 7 8 8 -2 12 -2 14 2 16 -3
~athr 4 -2 8 5 12 4 16 -2
~atin 2 -2 7 -2 9 18 12 -2 16 -4
~ator 5 2 7 -2 8 -2 9 12 10 6 12 -2 13 -2 14 -4 16 -4
~ats> 9 9 16 -3
~atte 4 6 7 15 8 -3 9 -2 12 -7 13 4 15 -2 16 -5
~atz> 16 5
~aub> 12 -2 14 2 16 12
~auch 1 3 7 -2 9 4 10 -2 12 -3 13 7 15 -2 16 -2
~auf> 3 4 4 -2 7 -2 9 -2 13 -2 14 15 16 -5
~aufe 12 -3 13 13 16 -5
~auft 7 2 14 2 16 -2
~aufz 7 -2 10 11 12 -3 14 2 16 -3
~augh 1 6 16 -3
~aum> 1 5 8 6 10 -7 12 7 14 -3 16 -2
~aund 2 2 11 6
~aus> 0 3 1 3 3 4 4 4 5 2 6 5 7 -2 9 -2 10 -3 12 -6 14 -2 15 -2 16 -3
~ausc 7 9 8 2 12 -3 13 3 16 -3
~ause 14 -5 16 8
~ausg 6 -2 7 -2 12 -3 13 19 14 -2 16 -7
~aust 4 -2 6 4 7 -2 8 -2 12 8 15 -3 16 3
~ave> 4 4 7 -2 8 -3 12 -3 13 -2 14 -2 16 9
~away 12 -2 16 13
~ays> 5 -9 7 7 8 5 12 -3 16 5
~baby 2 -3 9 2 15 6 16 -2
~back 3 8 7 5 8 -2 9 -3 11 2 12 -3 13 -3 14 -2 16 2
~bad> 12 3
~balc 1 -2 3 7 9 -2 12 -2 13 -2 14 10 16 -3
~balk 12 11 16 -2
~bang 2 -4 9 2 12 -2 15 16 16 -5
~barn 15 5
~base 10 4
~basi 7 3
~bath 4 -2 5 2 7 6 8 3 12 2 16 -4
~batt 7 18 8 -2 9 -2 12 -6 13 6 14 -2 15 -2 16 -4
~baum 12 8 16 -2
~beck 7 3
~bedr 1 -3 6 -2 12 2 13 4 14 2 16 -2
~been 3 7 10 -4 12 -3 13 16 14 -2 15 -3 16 -7
~behi 10 2 12 3 14 6 16 -5
~bei> 0 7 1 -2 7 -2 8 -2 9 -2 12 -4 13 -2 14 -3 15 -2 16 17
~beim 2 3 10 3
~beko 16 8
~bel> 2 3 4 -2 7 -2 8 9 9 -2 12 -4 13 -3 14 -2 15 18 16 -8
~bell 8 13 12 -3 15 3 16 -4
~belo 10 3
~ben> 12 -2 14 3
~ber> 4 2 7 -2 8 2
~besc 1 -3 16 5
~bflu 7 7
~bgef 4 -3 12 7
~bike 7 -2 8 -2 9 -2 12 -3 13 25 14 -2 16 -7
~bill 7 -2 16 3
~bin> 3 3 14 -5 16 7
~bins 5 -4 14 8 16 -2
~bis> 15 3
~bit> 7 -2 8 9 9 -4 14 -2 15 -2 16 10
~bitt 0 6 3 -2 8 2 9 8 10 -3 11 -2 12 -4 13 2 15 -2
~blac 1 13 7 -3 8 17 9 -2 13 -3 14 -4 15 -3 16 -9
~ble> 2 -5 8 6 15 -2 16 9
~blei 14 2
~blin 7 -2 8 5 12 2 13 5 14 -2 16 -2
~bloc 7 2 12 -2 13 8 16 -3
~boar 12 5
~body 7 -2 8 -2 12 -3 13 -2 15 -2 16 14
~boil 0 2 5 4 7 -4 9 13 13 -2 16 -4
~bour 1 -7 13 -8 14 6 15 3 16 8
~bove 4 -3 12 -2 14 3 15 7 16 -2
~box> 2 2 12 4
~bran 1 -2 12 5 13 4 14 -2 16 2
~brau 1 -4 9 9 12 -2 13 3 16 2
~bren 1 4 7 -2 8 2 9 20 11 -2 12 -3 13 -2 14 -3 15 -2 16 -6
~brie 12 2 13 5
~broc 4 4 7 11 8 -2 12 -4 14 -2 16 -3
~brok 3 4 5 4 6 -6 7 -4 10 -3 11 -2 12 6 13 -4 14 5 15 -2 16 6
~buck 5 2
~buil 1 -2 5 -5 6 3 7 5 9 -2 12 -2 15 6 16 2
~bulb 8 5
~burn 1 2 8 2
~burs 5 6 9 -2
~but> 1 2 11 3
~butt 8 -3 10 6
~cabl 2 -5 8 7
~call 8 -2 9 -2 10 6 12 -2 13 -2 14 -2 16 10
~came 3 2 4 -3 7 -2 8 -2 9 2 10 -2 12 14 13 -2 14 -2 15 -2
~can> 3 5 6 3 7 -3 8 -3 9 -2 10 -5 12 -4 13 -2 14 -3 16 18
~cant 1 9 3 2 4 -2 5 6 7 -4 8 -3 9 -2 12 -5 13 10 14 -4 15 -2 16 -2
~car> 3 -2 7 -5 8 19 9 -3 10 -2 11 -2 12 -6 13 13 14 -4 15 9 16 -14
~ced> 11 8 12 4 16 -5
~ceil 2 2 5 3 7 -4 12 5
~cell 7 -2 13 3 14 5 16 -2
~chal 2 3 8 10 16 -4
~chan 13 6 16 2
~chba 0 6 7 15 8 -2 9 -2 12 -5 13 -2 15 3 16 -7
~chbe 7 2
~che> 1 -2 5 7 7 -4 12 -2 13 2 14 -2 15 2
~chei 1 -3 6 3 16 5
~chen 3 2 7 5 8 -3 9 -3 10 -2 11 -2 12 3 13 -2 14 -3 15 -2 16 6
~cher 8 3 12 -3 13 11 14 -2 16 -4
~chil 13 6 16 -2
~chim 12 3
~chin 11 10 12 -2 15 -2 16 -2
~chla 2 2 4 -2 6 4 7 -2 15 5 16 -2
~chle 11 3
~chli 6 4 8 -2 9 -2 11 2 12 -3 13 -2 14 -2 15 -3 16 11
~chlo 6 2 12 -3 13 8 16 -2
~chlu 5 -2 6 12 8 -2 12 -3 13 8 14 -2 16 -6
~chma 8 3 11 5 15 -2
~chme 1 2 13 10 14 -2 16 -3
~chne 8 -2 9 -2 10 2 12 -2 14 8 16 3
~chon 5 2 7 -2 8 -2 9 -2 12 -3 13 -2 16 12
~chos 0 8 10 2 16 -5
~chra 11 8 12 3 16 -2
~cht> 1 -2 7 2 9 7 10 2 11 3 12 -2 13 -2 16 -4
~chte 7 -2 12 -2 13 -2 16 16
~chti 10 2
~chts 7 -2 8 -2 9 -2 12 -4 13 -2 14 -2 15 23 16 -5
~chwa 8 -3 9 -2 12 24 13 -2 14 -2 16 -9
~chwe 12 6 16 -2
~ckdo 8 7
~cke> 4 5 14 3 16 -2
~cked 3 8 7 2 8 -2 9 -3 12 -4 13 17 14 -2 15 -2 16 -11
~ckel 7 26 8 -3 9 -2 13 -4 14 -2 15 -2 16 -6
~cken 2 2 4 6 5 3 12 -3 16 -2
~cker 3 -6 4 -8 8 -3 9 2 10 12 12 9 16 -2
~cket 8 8 12 -2 16 -2
~ckne 1 2 11 3
~cks> 16 4
~ckt> 3 -2 7 -2 8 -2 10 3 12 -4 13 -2 15 18 16 -5
~clea 12 -2 13 -2 14 2 16 5
~clos 6 -5 11 2 15 4
~cold 3 8 7 2 9 5 13 -2 14 -2 16 -4
~come 1 -2 3 -2 7 -3 9 2 10 5 12 -3 13 -2 15 -2 16 7
~comi 1 4 5 3 7 -2 11 -2 12 2
~cond 8 2
~cony 1 -2 3 7 9 -2 12 -2 13 -2 14 10 16 -3
~cook 11 4 14 8 15 -4 16 -2
~corr 1 2 12 -2 14 4 15 6 16 -2
~coul 8 -4 9 -2 12 8 14 -2 15 -2 16 7
~cove 5 2 7 -2 8 5
~crac 4 3 7 2 12 5 16 -2
~crea 12 4
~ctio 8 11 10 3 16 -7
~ctor 13 5
~ctri 8 4 12 -2 16 8
~dach 4 16 12 -7 14 -3 16 -2
~dank 12 -5 13 -2 14 -2 15 -2 16 18
~das> 4 8 5 7 7 -3 12 3 13 4 14 -3 15 -2 16 -5
~day> 1 -3 2 -2 7 -4 8 2 9 -3 11 -2 12 -7 13 -4 15 4 16 23
~days 6 2
~ddle 2 2 8 -2 9 -4 12 -2 14 10
~dead 8 2 13 4
~deck 4 9 7 6 8 6 9 -2 12 -5 13 -2 15 -2 16 -6
~ded> 5 4 16 -2
~defe 8 6 10 -2 12 -2 13 3
~dem> 1 3 3 -3 8 -2 10 2 12 3 14 -2 16 2
~den> 1 -3 4 -2 8 -2 10 -2 11 -2 12 9 14 -2 15 8 16 2
~der> 4 4 6 2 7 -3 8 -3 9 2 10 3 14 2 16 -5
~dert 10 3 11 4 16 -2
~det> 1 -2 7 -2 8 -2 9 24 11 2 12 -3 13 -2 14 -2 15 -2 16 -7
~dete 13 5
~dewa 5 -8 7 10
~dge> 7 -3 11 6
~dges 0 8 10 2 16 -5
~diat 5 3 7 -2 9 14 12 -2 14 -4 16 -2
~dich 7 2
~die> 4 2 9 4 11 -2 12 7 16 -3
~ding 4 2 5 -2 6 2 7 2 8 2 9 2 10 3 12 -4 13 -2 14 -2 15 -3
~dirt 9 -2 11 3 12 8 14 -4
~dish 11 7
~dle> 2 2 3 3 8 -2 9 -4 12 -2 14 10
~dlic 15 4
~does 3 -3 7 2 9 -2 10 10 11 7 12 -2 13 3 14 -2 15 -2 16 -6
~dont 1 2 6 -4 15 5
~door 3 -2 6 4 7 -3 8 -3 9 -2 12 14 13 2 14 -2 15 4 16 -6
~dor> 1 2 12 -2 14 4 15 6 16 -2
~dose 8 7
~dow> 4 3 12 7 16 -2
~down 2 18 3 -2 7 -3 8 -8 10 5 11 -2 12 8 13 -3 14 -3 15 -2 16 -9
~drai 11 3 14 4
~dreh 9 4 13 4 16 -3
~dril 15 3 16 3
~drin 3 2 7 -2 8 -2 9 11 12 -2 13 -2 14 -2 16 2
~drip 7 10 16 -3
~droo 1 -3 6 -2 12 2 13 4 14 2 16 -2
~drop 5 -2 9 4 12 -2
~druc 5 8 7 -3
~dry> 2 2 11 5
~drye 11 4
~dump 5 2 14 3 16 -2
~durc 1 2 4 6 8 2 12 -3 14 -2
~dusc 7 5
~ead> 2 2 5 -8 7 8 13 3
~eadi 5 2
~eak> 5 2 7 21 8 -2 9 -2 11 -2 13 -2 14 -2 15 -2 16 -7
~eaki 7 3 9 5 12 -2
~eaks 7 -3 9 -3 11 4 12 12 13 -2 16 -2
~ear> 3 6 9 6 10 -5 12 2 13 -2
~ease 5 -4 6 -2 7 2 8 -2 9 -2 10 -2 12 -3 16 17
~eati 2 -2 7 -2 9 19 12 -2 16 -4
~eave 14 4
~eben 5 -2 12 -2 14 3 15 5
~ebod 13 -2 14 2 15 -2 16 9
~ebro 4 3 7 11 8 -2 12 -4 14 -2 16 -3
~echt 2 2 7 3
~eck> 12 2 16 2
~eckd 8 7
~ecke 2 2 4 8 7 7 8 -2 12 -4 16 -3
~eckt 3 -2 10 4
~econ 8 2
~ecti 8 12 10 3 16 -7
~ecto 13 5
~ectr 8 4 12 -2 16 8
~eder 6 13 7 -2 8 -2 12 -4 13 -3 14 -2 16 3
~edro 1 -3 6 -2 12 2 13 4 14 2 16 -2
~eds> 2 -4 7 3 8 -2 9 -2 12 15 13 3 14 4 15 -2 16 -6
~eed> 9 4 12 -3 16 7
~eeds 2 -4 7 3 8 -2 9 -2 12 15 13 3 14 4 15 -2 16 -6
~een> 3 6 10 -4 12 -3 13 15 14 -2 15 -3 16 -7
~eep> 7 -2 8 -2 9 -4 12 -4 13 19 14 -2 16 2
~eeps 3 -4 8 -12 9 23 12 -2 13 -2 14 3 16 -3
~eer> 10 4 13 2
~eet> 6 3 12 -2
~efal 4 -5 8 2 9 2 12 8
~efek 8 6 10 -2 12 -2 13 3
~efga 5 12 7 -4
~efka 12 2 13 5
~eft> 1 -2 12 -2 14 7 16 2
~egel 3 -7 4 5 10 10 12 -2 16 -2
~egen 12 -2 13 3 14 2 15 6 16 -4
~egt> 12 -2 13 -2 14 16 16 -4
~ehen 0 2 8 2 9 4 16 -2
~ehin 10 2 12 3 14 6 16 -5
~ehr> 10 3
~eht> 1 2 3 2 5 5 7 -3 8 -2 9 -2 10 2 12 2 13 3 16 -4
~eibt 14 2
~eigh 1 -7 13 -8 14 6 15 3 16 8
~eigt 9 6 11 3 16 -2
~eili 2 2 5 3 7 -4 12 5
~eim> 2 3 10 3
~eime 7 2
~ein> 1 2 3 -4 4 2 7 5 8 -2 9 3 12 -3 15 -2 16 2
~eine 1 -2 4 -8 6 3 9 -2 11 4 12 5 14 -2 16 3
~einf 16 5
~eing 4 2 6 3 8 2 12 -2
~eini 1 -4 10 -2 14 3 16 5
~eins 2 5 4 4 8 -2
~eiss 4 13 8 -2 11 2 12 -6 14 -2 16 -2
~eit> 1 2 10 2 12 -2 13 -2 14 2
~eite 7 -2 12 -3 16 14
~eizk 9 5
~eizu 9 13 16 -3
~ekom 4 6 12 -3 16 6
~ekt> 8 6 10 -2 12 -2 13 3
~elan 4 2 12 10 16 -2
~elde 1 2 13 9 14 -2 16 -3
~elec 8 4 12 -2 16 8
~elev 3 2 10 9 16 -3
~elf> 8 -2 12 -2 13 24 16 -11
~ell> 1 -4 7 -2 8 9 9 -2 12 -2 13 -2 14 4 15 -2
~ella 7 -2 13 3 14 5 16 -2
~elle 3 -2 4 -2 7 -2 8 6 12 7 14 5 15 -2 16 -7
~ello 1 -2 2 -2 3 -2 6 3 7 -2 9 -2 12 -3 13 -2 14 -2 16 15
~ells 9 3 11 2 14 7 16 -4
~ellt 15 5
~elow 10 3
~elp> 1 -2 5 -4 7 4 16 6
~els> 1 -2 4 4 7 -3 8 -2 9 -2 12 -5 13 24 14 -2 16 -9
~elt> 7 12 8 -2 9 -2 13 -3 14 -2 15 4 16 -5
~eman 3 9 7 -2 10 -5 14 -2 16 7
~emen 4 2 10 4 12 -2
~emmt 12 14 13 -2 14 -2 16 -3
~empt 3 -2 7 6 10 2 16 -2
~end> 7 -2 8 -2 9 11 12 -3 13 -2 14 -3 15 5
~enev 0 2 1 -2 13 11 15 -3 16 -2
~enha 14 5
~enin 4 -2 7 2 15 2
~enla 5 -2 15 10 16 -2
~ennt 1 4 8 4 14 -2
~enst 4 4
~ent> 3 -2 4 2 6 2 7 -2 9 -2 10 3 12 -3 16 6
~enti 5 10 7 -4
~entl 3 8 9 5 10 -6 16 -2
~entr 6 5 8 -2 12 2 13 -2 14 7 15 -2 16 -4
~eone 3 -4 7 -2 9 -2 12 -3 13 15 14 4 15 -2
~eopl 13 -2 14 3 15 2
~epla 2 -4 5 2 7 5 12 4 16 -3
~eppe 4 4 5 2 7 -2 14 4 16 -2
~eps> 3 -4 8 -12 9 23 12 -2 13 -2 14 3 16 -3
~ept> 11 3
~eral 4 3 5 3 7 -3
~erbo 12 4
~erd> 1 -3 11 6
~erde 2 -2 5 -2 7 3 10 -2 11 -2 12 10 14 -3 15 13 16 -11
~erdg 0 8 10 2 16 -5
~erdr 13 4 16 -2
~ere> 1 2 4 3 5 -3 7 3 8 -4 12 -5 13 -3 14 2 15 -2 16 11
~eres 1 2 9 -6 12 3 14 8
~erfl 14 4
~erin 15 7 16 -2
~eris 4 2
~erly 6 -3 12 3
~erme 9 9 16 -2
~ern> 0 8 7 -2 14 -2 16 2
~erre 6 2
~ers> 8 -4 10 3 12 -2 13 6 15 5 16 -3
~ersc 13 2
~ert> 1 4 3 -6 9 2 10 7 11 2 14 -2 16 -4
~ertu 6 -5 12 6
~eruc 7 -2 8 -2 12 -4 13 -2 14 -2 15 21 16 -5
~erun 1 -3 2 2 8 4
~ery> 7 -2 8 -2 9 -3 11 4 12 -3 13 -3 14 2 15 14 16 -5
~eryw 14 9 16 -2
~esch 0 6 1 -3 4 -2 6 2 11 2 12 5 14 -2 15 -2 16 -2
~ese> 4 -13 9 -2 12 11 13 -2 14 20 16 -5
~esnt 3 -2 7 2 9 -3 10 8 11 8 12 -2 13 3 14 -2 15 -2 16 -5
~ess> 13 3 14 4 16 -2
~esse 6 9 12 -5
~esst 6 -3 11 2 15 -2 16 7
~essu 7 4
~est> 8 -2 12 -3 13 4 14 4 16 4
~etec 13 5
~eter 2 -4 5 9 7 3
~ethi 2 -12 7 -2 8 -2 9 -2 12 -3 13 -2 14 4 15 -2 16 27
~ets> 7 -9 8 2 9 13 11 2 16 -2
~ette 3 -6 7 3 10 6 12 2 14 2 16 -2
~etti 9 -2 12 -2 13 -2 14 -2 15 -2 16 14
~etwa 13 7
~etzt 1 -7 2 2 4 -3 12 10 16 3
~euch 1 -3 8 10
~euer 12 -3 13 12
~eute 4 4 12 -3 13 -2 16 10
~evat 3 2 10 9 16 -3
~even 4 -2 7 2 15 2
~ever 1 6 7 -3 8 -3 9 -3 10 -2 11 -2 13 3 15 13 16 -8
~ext> 12 -2 13 -3 14 6 15 2
~fahr 3 2 4 2 8 -3 10 10 12 -3 13 3 14 -2 16 -3
~fall 4 -6 5 -2 8 4 12 4 14 4
~fast 4 2
~fehl 11 3 12 9 13 2 16 -6
~fekt 8 6 10 -2 12 -2 13 3
~fell 8 4 11 4 16 -2
~fen> 4 3 7 2 8 -2 9 -2 12 -4 13 8 14 -2 15 3 16 -6
~fens 12 2
~feue 12 -3 13 12
~few> 9 4
~ffen 2 2 4 2
~ffne 13 5
~fgar 5 12 7 -4
~fill 5 2 7 -2
~fire 1 10 2 -2 5 -2 7 -3 8 -3 9 -3 10 -2 11 -4 12 5 13 11 14 -4
~fkas 12 2 13 5
~flam 1 2 11 3 16 -3
~flat 5 2 7 -2 8 6 9 4 12 -3
~flie 4 -13 8 5 12 15 16 -2
~floo 2 -3 5 2 7 -2 8 2 9 -2 10 3 11 -2 15 2
~flow 5 -2 14 5
~flur 1 2 4 -2 13 4
~flus 7 13 16 -2
~fob> 13 3
~for> 3 8 5 -4 7 2 9 2 10 -6 12 -3 13 2 16 4
~frid 7 -3 11 5
~from 2 2 4 -2 5 2 7 -2 8 -2 12 -3 15 2 16 2
~fron 6 -3 8 -2 9 -2 12 6 13 2 15 8 16 -6
~fter 16 10
~full 4 -2 5 -2 7 6 8 -2 9 -2 12 15 13 -2 14 -3 16 -5
~funk 2 3 8 2 11 2
~fuse 8 11 11 -6
~fzug 7 -2 10 11 12 -3 14 2 16 -3
~gain 1 -3 2 -2 5 -2 7 -2 8 -2 12 2 13 -3 14 -2 15 -2 16 18
~gang 4 3 8 2 12 -2 14 2
~ganz 1 2 15 2
~gara 4 5 5 6 7 -4 8 5 9 -4 12 2 13 -2 14 4 15 -2 16 -5
~gard 13 -2 14 -2 16 11
~gare 14 3
~gas> 0 6 7 -2 8 -2 12 -2 13 -2 14 -2 16 9
~gasg 16 2
~gash 1 -3 9 3 11 3 16 -2
~gasz 16 4
~gebr 4 3 7 10 8 2 12 -5 14 -2 16 -3
~gefa 9 2 12 7 16 -2
~geht 3 4 10 2 12 5 13 2 14 -2 16 -3
~gel> 3 -7 4 5 10 9 12 -3 13 5 16 -2
~gela 4 2 7 -2 8 -2 9 -2 12 6 13 11 16 -7
~gen> 3 2 5 -6 6 2 7 4 8 -3 9 -2 12 -5 13 -3 15 2 16 10
~gend 7 -2 8 -2 9 12 12 -3 13 -2 14 -2 15 2
~gens 13 4
~gent 3 7 7 -2 8 -2 10 -6 12 7 13 -2 14 -2 16 5
~ger> 16 5
~geri 4 2
~gers 13 8 16 -2
~geru 7 -2 8 -6 9 -2 12 -5 13 -3 14 12 15 18 16 -7
~ges> 3 7 6 13 7 4 10 -5 12 -9 13 -2 16 -3
~gesc 0 6 4 -2 6 3 11 2 12 6 14 -2 15 -2 16 -6
~gesp 7 -2 8 -2 9 -2 10 2 12 -3 13 20 14 -2 15 3 16 -8
~gest 7 -2 12 12 13 4 14 -2 15 -2 16 -3
~get> 3 7 9 -2 12 -4 13 -2 16 7
~getr 4 2 15 2
~gets 7 -9 9 14 11 3
~gett 9 -2 12 -2 13 -2 14 -2 15 -2 16 14
~ghbo 1 -7 13 -8 14 6 15 3 16 8
~ght> 3 -2 4 -2 5 -2 7 2 8 4 9 7 10 2 13 -8 14 -5 15 12 16 -6
~ghts 8 5
~ging 2 2 5 2 12 -2
~glas 6 3
~goes 7 -2 8 -2 12 -2 13 2 15 16 16 -3
~goin 1 3 8 -12 9 24 12 -2 13 -3 16 -3
~gone 16 4
~good 12 -3 16 10
~got> 3 6 10 -4
~gril 1 2 12 -2 14 3
~grou 3 6 4 2 10 -4
~gska 2 2
~gstu 6 5
~gute 0 7 4 4 12 -2 16 -5
~habe 8 -2 9 -2 12 -3 13 18 14 -2 15 -2
~half 8 2 11 4 12 3 16 -2
~hall 2 -3 5 2 8 6
~halt 2 2 8 9 10 2 12 -2 13 -2
~hand 3 3 4 2
~hang 3 3 8 2 12 -4 13 6
~hank 1 -2 8 -2 12 -3 13 -3 16 19
~has> 3 3 4 4 5 -2 7 4 9 -2 12 -5 13 6 14 -2 15 -3
~hat> 2 2 4 8 10 -2 11 2 12 3 13 -2 16 -3
~haus 4 -2 6 11 7 -2 8 -2 9 -2 12 4 13 -2 15 -3 16 4
~have 4 -2 7 -2 12 -3 13 -2 16 11
~hbar 0 6 15 4 16 -4
~hbec 7 2
~hbou 1 -7 13 -8 14 6 15 3 16 8
~head 0 2 5 -8 7 9
~heat 2 -2 7 -2 9 15 11 3 12 -2 16 -4
~hed> 6 2 7 -2 8 -2 9 -2 12 -3 13 21 14 -2 16 -7
~heis 11 3
~heiz 7 -2 9 17 12 -2 16 -4
~hell 2 -2 3 -2 6 3 7 -2 9 -2 12 -3 13 -2 14 -2 16 16
~help 1 -2 5 -4 7 4 16 6
~hen> 7 6 8 5 9 -2 10 2 11 -4 12 2 13 -2 14 -3 15 -2
~hene 0 2 1 -2 13 11 15 -3 16 -2
~her> 5 -2 7 -3 8 -2 9 -2 11 5 12 -6 13 12 14 -3 15 2 16 5
~herd 1 -3 11 7
~here 1 3 5 -3 7 2 8 -4 9 -3 13 -2 14 7 15 -2 16 5
~herm 7 -2 9 17 12 -2 16 -4
~heru 1 -3 2 2 8 5
~heut 4 5 12 -3 13 -2 16 10
~hick 1 3 7 3
~high 4 5 7 -2 9 2 12 -5 16 4
~hild 13 6 16 -2
~hilf 3 2
~hind 10 2 12 3 14 6 16 -5
~hine 11 10 12 -2 15 -2 16 -2
~hing 1 8 2 -8 4 -2 6 7 7 -3 8 -2 10 -2 12 -8 13 -3 16 14
~hint 3 -7 10 8
~his> 3 3 7 7 10 -2 16 -2
~hlaf 15 7 16 -2
~hlag 2 3 4 -2 6 4
~hlec 7 2
~hler 8 2 11 3 16 3
~hlie 6 4 11 2 12 -2 13 -2 15 -2 16 6
~hlos 6 2 12 -3 13 8 16 -2
~hlsc 11 9 16 -2
~hlt> 1 -9 11 3 12 7 13 2 16 5
~hlus 5 -2 6 12 8 -2 12 -3 13 8 14 -2 16 -6
~hmas 11 6 15 -2
~hmel 1 2 13 10 14 -2 16 -3
~hne> 6 15 11 2 12 -2 13 -2 16 -5
~hnun 1 3 3 2 5 -2 6 7 9 11 12 -6 13 -3 14 -2 16 -6
~hob> 11 3
~hoch 5 18 7 -8 12 -2
~hock 2 2
~hof> 4 4 8 2 12 -3 13 3 14 2 15 3 16 -6
~hole 4 2 5 -3 7 3 8 -2 9 -3 12 22 13 -2 14 -2 15 -2 16 -9
~home 12 -3 16 12
~hon> 5 2 8 -2 9 -2 12 -3 13 -2 16 12
~hort 2 10 5 2 7 -2 16 -4
~hose 4 -2 5 -7 7 9
~hoss 0 8 10 2 16 -5
~hot> 7 2 8 -2 9 11 11 2 12 -2 16 -4
~hour 3 6 10 -5
~hout 14 -2 15 10 16 -3
~howe 5 -12 7 16
~hows 9 3 10 5 11 4 12 -2 13 -2 16 -2
~hran 11 8 12 3 16 -2
~hroo 4 -2 8 5 12 4 16 -2
~hrou 5 8 7 -4
~hrst 3 3 10 9 16 -2
~hrt> 10 2 15 2
~hte> 7 -2 8 -2 12 -2 13 -2 16 16
~htig 10 2
~hts> 7 -2 8 3 9 -2 12 -5 13 -2 14 -3 15 23 16 -6
~hund 7 -2 8 -2 9 -2 10 -3 12 -6 13 -2 14 24 15 3 16 -3
~hut> 12 3 15 9 16 -5
~hwer 12 6 16 -2
~iato 5 3 7 -2 9 14 12 -2 14 -4 16 -2
~ible 15 -2 16 11
~ibt> 7 -2 12 -3 13 -2 16 12
~ice> 2 -2 9 3 10 2 15 2 16 -2
~iced 11 8 16 -2
~ich> 0 2 3 2 4 4 5 -2 6 2 8 -4 10 -3 11 -2 12 -5 13 6 14 -5 16 6
~iche 1 -2 8 3 12 11 13 -2 14 -2 15 2 16 -3
~icht 1 -2 5 -2 7 2 9 7 10 3 11 3 12 -3 13 -2 16 -3
~ick> 0 2
~icke 7 2 8 -3 10 8 16 -2
~iday 16 4
~ide> 4 2 12 -3
~idge 7 -3 11 6
~idor 1 2 12 -2 14 4 15 6 16 -2
~ids> 5 -4 15 7
~iebe 3 2
~iech 2 2 7 2
~iede 9 2 12 -3 13 -2 16 8
~iefg 5 12 7 -4
~iefk 12 2 13 5
~iege 3 -6 4 5 10 8 12 -2 14 2 16 -2
~iegt 12 -2 13 -2 14 16 16 -4
~ieht 1 2 11 2 14 3
~iema 16 10
~iept 11 3
~ier> 3 6 10 -3 16 8
~iert 1 3 10 2 12 -2 14 7 16 -4
~iese 4 -13 9 -2 12 11 13 -2 14 20 16 -5
~iess 6 4 11 2 12 -2 15 -2 16 6
~iff> 13 2
~ift> 3 3 7 -2 8 -5 10 25 12 -3 13 -2 15 -3 16 -5
~igar 14 3
~igh> 4 5 7 -2 9 2 12 -5 16 4
~ighb 1 -7 13 -8 14 6 15 3 16 8
~ight 3 -2 4 -2 5 -2 8 6 9 8 10 2 13 -8 14 -6 15 12 16 -5
~igt> 7 -2 8 -2 9 5 11 2 12 -3 13 -2 14 -2 16 7
~ike> 2 -2 7 -3 8 -3 9 -2 11 -2 12 -5 13 19 14 -4 15 -2 16 5
~ildi 1 -2 5 -5 6 3 7 6 16 4
~ile> 4 -8 12 16 16 -2
~iler 0 2 5 3 7 -4 9 13 13 -2 16 -4
~ilet 5 2 7 11 12 -2 16 -2
~ilfe 3 2
~ilin 2 2 5 2 7 -4 12 5
~ill> 7 2 8 -3 9 -2 12 -5 13 -3 14 -3 15 -2 16 20
~illi 15 3
~imer 7 2
~imme 6 -4 7 -3 8 10 10 -2 11 -2 13 -3 14 -2 15 -2 16 11
~immt 1 -4 11 3 16 5
~ince 2 -2 7 8 10 2 16 -2
~ind> 4 2 7 -2 8 -2 9 -2 12 2 13 -2 14 4 16 5
~inde 10 3
~indo 4 3 12 6 16 -2
~ine> 1 -3 2 13 4 -8 6 3 7 -2 8 -6 9 -2 11 8 12 6 13 -2 14 -2 16 -4
~inen 4 -3 11 3 13 2 16 7
~iner 1 3 3 4 8 3 13 -2 16 -2
~ing> 1 2 2 -3 8 -2 9 6 12 -4 13 4
~inga 4 3 8 2 12 -2 14 2
~inge 6 11 7 -2 8 -2 9 8 10 -3 12 -9 13 5 15 -2
~ings 15 2
~inig 1 -4 10 -2 14 3 16 5
~ink> 7 2
~inks 12 -2 14 7 16 -3
~inkt 7 -2 8 4 10 -3 13 4 14 5 16 -2
~ins> 1 4 5 -3 6 12 7 -6 9 -3 12 2 13 -2 14 11 16 -8
~inst 1 -2 2 2 4 3 5 -2 13 4
~insu 1 -3 16 7
~int> 12 4
~inte 2 -4 3 -7 8 4 10 7 13 3
~into 1 -4 14 5
~inut 5 2 13 4
~ion> 8 10 9 -2 10 2 13 -2 16 -7
~ipe> 5 3 7 4
~ippi 5 3 7 4
~ips> 5 -2 7 7 8 9 11 -5 16 -2
~ird> 3 -2 4 2 7 -2 8 -2 9 -2 10 2 11 4 12 -3 14 -2 15 5 16 2
~ire> 1 10 5 -2 7 -3 8 -3 9 -2 10 -2 11 -4 12 5 13 11 14 -3 15 -3
~ires 2 2
~irs> 1 10 2 -2 5 3 7 -2 9 -2 12 -3 14 -3 15 5 16 -4
~irty 9 -2 11 3 12 8 14 -4
~irwe 1 -7 14 8
~isch 2 2 3 5 4 -2 7 14 8 -3 9 -2 12 3 13 -3 15 -2 16 -6
~ise> 10 6 15 -2
~ish> 4 -3 14 7
~iss> 8 -2 11 2 12 7 16 -3
~isse 4 2
~ist> 3 -2 4 -4 7 -3 8 8 10 2 11 -2 12 10 13 2 14 -4 15 -3 16 -3
~iste 4 2
~itch 5 2 7 -2 8 13 9 -3 11 -2 12 -4 13 -3 14 -2 15 -3 16 8
~iter 11 2
~ith> 2 -2 3 -2 5 2 10 4
~itho 6 2 8 2
~its> 3 -2 4 -2 5 4 6 9 7 -2 9 5 12 -5 14 -2 16 -3
~itte 0 5 2 -2 3 -2 9 7 10 -3 11 -2 12 2 15 -2
~ittl 10 3 11 2
~ity> 8 8 16 -2
~itzt 2 2 5 -7 7 8
~ive> 7 -3 8 -3 9 -3 12 19 13 -4 14 -3 15 -2 16 6
~izko 9 5
~izun 9 13 16 -3
~jede 6 15 12 -2 13 -2 16 -5
~jema 3 3
~jetz 2 2 4 -3 12 3
~kabe 2 4 4 -2 8 11 16 -4
~kalt 9 18 16 -9
~kann 6 7 12 -5 15 7 16 -2
~kapu 7 -2 9 -2 13 -3 14 -2 16 12
~kast 2 2 7 5 8 -2 13 4 16 -3
~kdos 8 7
~ked> 3 6 8 -3 9 -3 12 -5 13 14 14 -3 16 -3
~keep 3 -4 8 -11 9 16 10 -2 11 -2 12 -5 13 14 15 -2
~kein 7 8 8 -3 9 6 11 3 12 -4 13 -3 14 -2 15 3
~kell 3 -2 7 -2 8 8 9 -2 12 -2 13 2 14 6 15 -2 16 -6
~kelt 7 16 8 -2 9 -2 12 3 13 -3 14 -2 15 -2 16 -5
~ken> 3 2 5 6 6 -4 7 -2 10 -2 11 -2 12 4 13 -3 14 3 15 -2 16 4
~ker> 4 -8 10 2 11 3 12 10 15 -3 16 -2
~kert 3 -7 9 4 10 7
~kes> 3 -2 4 -2 7 3 8 -5 9 -2 10 11 12 6 13 -2 14 -2 15 7 16 -9
~ket> 8 6 9 2
~kets 8 3
~kett 8 10 11 -6 12 5 16 -2
~key> 12 -3 13 5 15 -2 16 7
~kids 5 -4 15 7
~kind 2 2
~king 3 -4 5 -2 8 3 9 3 12 -5 14 7 15 -2 16 -2
~kitc 5 3 8 -2 9 -2 12 -2 13 -2 14 -2 16 15
~klem 12 13 13 -2 14 -2 16 -3
~klin 7 -2 8 -2 9 -2 12 7 13 9 16 -4
~knal 15 2
~kner 1 2 11 3
~knob 9 5 11 4 12 -2
~komm 1 2 4 6 6 8 7 -2 8 -4 9 -3 10 3 11 -2 12 -7 13 -4 14 -4 15 -2 16 9
~kon> 4 -3 12 10 16 -2
~korp 9 5
~kuch 1 3 3 2 5 2
~kuhl 11 9 16 -2
~lack 1 12 3 -6 7 -2 8 16 9 -2 10 5 13 -3 14 -4 15 -3 16 -8
~lag> 2 3
~lage 4 3 6 4 12 -2 13 4 14 -2 16 -3
~lame 0 2
~lamm 11 3 16 -2
~lamp 1 -2 2 6 5 -2 8 12 10 -6 16 -2
~land 8 3 12 7 16 -2
~lang 10 3 15 9 16 -2
~lar> 7 -2 13 3 14 5 16 -2
~larm 1 4 7 -2 8 -4 9 -2 11 -2 12 -3 13 7 14 -2 15 15 16 -7
~lass 6 4 9 6 12 -2
~last 4 3 5 -5 8 -2 9 -2 14 -2 15 -2 16 15
~lat> 5 2 7 -2 8 6 9 4 12 -3
~late 4 2 7 -2 10 2 12 -7 15 11
~latt 4 9 14 -2
~latz 5 3 7 -2 16 4
~laub 7 -2 8 -2 9 -2 12 -2 13 -2 16 14
~lauf 12 -3 13 8 16 -5
~laun 2 2 11 6
~lcon 3 6 9 -2 12 -2 13 -2 14 9 16 -3
~lder 1 2 12 -2 13 8 14 -2 15 4 16 -4
~ldin 1 -2 5 -5 6 3 7 6 16 4
~leak 7 16 8 -2 11 2 13 -2 14 -2 15 -2 16 -6
~lean 4 2 12 -2 14 2
~leas 5 -4 6 -2 7 2 8 -2 9 -2 10 -2 12 -3 16 17
~leav 1 3 13 -2 14 4
~lech 7 2
~leck 12 2
~lect 8 4 12 -2 16 7
~led> 10 8 16 -2
~leer 1 2 10 4
~left 1 -2 12 -2 14 7 16 2
~leib 14 2
~lemm 12 14 13 -2 14 -2 16 -3
~len> 4 -5 6 -2 9 2 12 11 13 4 14 -2 15 2 16 -4
~ler> 7 -4 8 7 9 5 12 -3 14 4 16 -5
~les> 6 -7 8 -2 12 -2 14 11 16 7
~let> 7 8
~lett 5 2 7 3 12 3 16 -2
~letz 1 -8 12 9 16 4
~leva 3 2 10 9 16 -3
~lfe> 3 2
~lich 8 5 15 3 16 -2
~lick 8 -3 10 6
~lieb 3 2
~lieg 12 -3 13 -2 14 18 16 -5
~lier 16 10
~lies 4 -11 6 4 11 2 12 11 13 -2 15 -2 16 5
~lift 3 4 7 -2 8 -5 9 -2 10 26 12 -4 13 -2 15 -3 16 -5
~ligh 7 -3 8 -3 9 14 10 5 11 3 12 7 13 -3 14 -5 15 -2 16 -6
~like 5 2 7 -2 8 -2 12 -3 13 -2 14 -2 16 14
~ling 4 2 5 2 7 -3 12 2 13 5 16 -3
~link 7 -3 8 4 12 8 13 4 14 -2 16 -3
~litt 10 3 11 2
~live 10 2
~lkas 7 8 16 -2
~lkon 12 11 16 -2
~llar 7 -2 13 3 14 5 16 -2
~lle> 5 -8 7 9 12 6
~lled 10 8 16 -2
~llen 4 -5 6 -2 9 2 12 13 13 -2 16 -3
~ller 3 -2 7 -2 8 8 9 -2 12 -2 13 2 14 6 16 -6
~llin 15 3
~llo> 3 -2 6 2 7 -2 12 -3 13 -2 14 -2 16 14
~llra 1 4 14 2
~lls> 4 -3 9 3 11 2 12 -2 14 10 16 -3
~llt> 7 6 12 -2 14 2 15 4 16 -3
~llwa 5 2
~lmt> 1 4 14 -2
~lock 3 4 4 -6 6 3 7 -2 8 -3 9 -3 10 -2 12 2 13 28 14 -3 15 -2 16 -11
~lood 1 -2 5 -2 8 5 16 6
~look 2 -4 8 4 12 -3 13 -2 14 -2 15 -2 16 13
~loor 2 -3 3 2 5 3 10 3 15 2 16 -2
~loos 4 2 7 3 9 2
~lose 6 -4 11 2 15 3
~loss 12 -3 13 8 16 -2
~lost 8 2 12 2 13 5 16 -2
~loud 6 -4 11 4 12 -2 15 13 16 -2
~low> 7 3 10 5
~lowi 5 -2 14 5
~lpla 16 5
~lrau 1 4 14 2
~lsch 11 8 12 -2 13 5 16 -3
~lte> 1 2 2 2
~lter 8 11 16 -4
~luft 1 2 9 3
~lug> 7 3
~lur> 1 2 4 -2 13 4
~luss 5 -2 6 11 7 5 8 -2 9 -2 12 -3 13 7 14 -2 16 -6
~lve> 5 7
~lway 5 2
~mach 10 -2 11 8 15 -2
~main 5 4 6 3
~make 10 5 13 11 15 -6 16 -2
~mal> 8 3 9 2 12 -2 13 5 16 -2
~mall 9 -3 12 7
~man> 3 9 10 -6
~mand 3 2 16 8
~mark 9 -4 12 5
~masc 11 7
~mebo 13 -2 14 2 15 -2 16 9
~mehr 4 5 5 2 12 -2
~mein 3 3 6 5 8 2 12 -6
~meld 1 2 13 10 14 -2 16 -3
~mell 0 2 9 2 14 5 16 -3
~melt 11 2
~men> 1 2 4 9 8 -2 12 -5 14 -2 16 4
~ment 3 -2 4 3 6 2 10 4 12 -2
~meon 3 -4 7 -2 9 -2 12 -3 13 15 14 4 15 -2
~mer> 7 -2 8 18 10 -2 11 -2 12 -6 13 -7 14 -2 15 -2 16 10
~mern 0 8 16 2
~mes> 9 12 14 3 16 -4
~mete 2 -4 5 9 7 3
~meth 2 -12 7 -2 8 -2 9 -2 12 -3 13 -2 14 4 15 -2 16 27
~mich 7 -2 9 -2 12 -3 13 21 16 -7
~ming 1 3 5 4 7 -2 11 -2 12 2
~minu 5 2 13 4
~mir> 4 -3 12 3 16 2
~misc 2 2 7 19 8 -2 12 -5 13 -2 16 -4
~mit> 16 3
~mme> 1 -3 3 4 8 -2 11 2 12 -2 13 -2 16 10
~mmen 1 4 2 2 4 10 8 -2 12 -5 14 -2 16 3
~mmer 0 4 6 -4 7 -3 8 8 10 -2 11 -2 12 -3 13 -3 14 -2 15 2 16 7
~mmt> 3 -2 6 8 7 -2 8 -3 9 -2 10 3 11 2 12 6 13 -2 14 -4 15 -2
~moke 1 2 11 -2 12 -2 13 13 14 6 15 -3 16 -4
~mono 0 2
~more 3 -2 6 3
~morg 4 5 12 -2 14 -5 16 7
~morn 4 3 5 -2 7 8 12 -2 16 -2
~most 9 10 12 -2 16 -3
~moul 12 8 16 -3
~mpe> 2 4 8 8 10 -6
~mpin 5 2 7 -2 15 10 16 -2
~mpty 3 -2 7 6 10 2 16 -2
~mull 1 4 14 3 16 -2
~musi 12 -2 15 16 16 -4
~muss 4 3 7 5 8 -2 9 2 12 15 13 -3 14 -3 15 -3 16 -8
~must 5 3 7 -3 11 4
~nach 0 4 5 -2 9 -2 13 -2 15 16 16 -8
~nall 15 2
~nass 12 6
~nce> 2 -2 6 -5 7 4 8 -2 9 -2 12 8 13 -2 14 5 15 -2 16 -3
~nch> 12 -3 16 10
~nday 2 -2 10 2 12 -2 13 -2 16 12
~nden 15 10 16 -2
~nder 4 7 8 -2 9 -2 12 3 13 -2 16 -3
~ndet 1 -2 7 -2 8 -2 9 24 11 2 12 -3 13 -2 14 -2 15 -2 16 -7
~ndic 7 2
~ndig 7 -2 12 -2 13 -2 16 15
~ndin 1 3 8 4 10 5 13 -2 15 -4
~ndle 3 3
~ndli 15 4
~ndow 4 3 12 6 16 -2
~ndry 2 2 11 6
~nebe 5 -2 15 6
~ned> 4 2 7 -3 8 -5 12 5 13 -2 15 -2 16 10
~need 2 -4 7 2 10 -2 11 -2 12 11 13 2 14 2 15 -3
~neig 1 -7 13 -8 14 6 15 3 16 8
~nen> 4 -3 8 -2 11 2 13 2 14 -2 16 7
~ner> 1 3 3 2 9 15 10 -2 12 -3 14 -2 15 -2 16 -3
~net> 2 -4 8 5
~neue 7 -3 8 -3 9 -3 12 -4 13 3 14 -2 15 -2 16 21
~neve 1 -2 12 3 13 12 15 -3 16 -5
~new> 9 -2 12 13 13 7 14 -4 15 -2 16 -3
~next 12 -2 13 -3 14 6 15 2
~ngan 4 3 8 2 12 -2 14 2
~nge> 8 3 13 2 16 3
~ngel 4 3 12 -2 13 10 16 -3
~ngen 3 4 4 -2 5 -7 7 5 8 -2 9 10 10 2 12 -3 13 -2 14 -2 15 -2
~nger 13 8 16 -2
~nges 6 15 12 -8 14 -2
~ngin 2 3
~ngs> 2 -4 8 4 12 -2 15 11 16 -5
~ngsk 2 2
~ngst 6 5
~ngt> 4 4 9 2 10 2 12 -2
~nhau 14 5
~nich 1 -3 9 9 10 4 11 4 12 -4 13 -2 16 -3
~niem 16 10
~nigh 1 -2 3 -2 7 5 8 12 9 -3 10 -2 11 -2 12 -8 13 -9 14 -3 15 20
~ning 1 2 5 -2 7 7 12 -2 14 -2 15 4 16 -3
~nist 4 2
~nke> 7 -3 8 -2 9 -2 12 4 13 -3 14 -2 15 -3 16 16
~nks> 1 -2 12 -2 13 -2 14 6 16 6
~nkt> 2 2 4 10 7 -2 8 3 10 -3 12 -6 13 3 14 2 16 -3
~nly> 7 -7 8 2 9 13 12 -2 16 -2
~nne> 5 -4 12 -2 14 12 16 -2
~nnin 15 6
~nnt> 1 5 8 6 9 2 14 -2 16 -3
~nob> 9 5 11 4 12 -2
~nobo 16 8
~noch 7 -2 8 -3 12 4 13 -2 16 10
~nois 10 6 15 -2
~not> 10 5 12 -4 16 6
~now> 5 -2 16 9
~noxi 0 2
~nsch 2 2 12 -3 13 5
~nsta 9 -2 12 -2 13 3 15 5 16 -4
~nste 2 2 16 4
~nsur 1 -3 16 7
~nten 6 2 15 4
~nter 2 -3 3 -5 4 6 8 2 10 5 12 -3 13 2 16 -2
~ntil 4 -2 7 -2 12 -2 13 -2 15 3 16 11
~nto> 1 -4 14 5
~ntra 6 -7 7 -2 8 -2 12 12 14 8 16 -2
~nung 1 3 3 2 5 -2 6 7 9 11 12 -6 13 -3 14 -2 16 -6
~nur> 8 -2 12 7 15 4 16 -5
~nute 5 2 13 4
~nze> 15 2
~oake 5 2
~oard 12 5
~oben 4 2
~obod 16 8
~och> 5 14 7 -9 8 -4 9 -2 12 2 13 -3 14 -2 16 9
~oche 4 3 7 10 12 -4 16 -3
~ock> 3 -2 6 3 7 3 8 -2 9 -2 12 -4 13 19 14 -2 15 -3 16 -7
~ocke 1 -2 3 6 4 -6 8 6 9 -3 12 5 13 12 14 -2 15 -2 16 -9
~ockn 1 2 11 3
~ode> 9 7 16 -3
~ody> 7 -2 8 -2 12 -3 13 -2 14 2 15 -2 16 14
~oes> 7 -2 8 -2 10 2 12 -2 14 -2 15 14 16 -4
~oesn 3 -2 7 2 9 -3 10 8 11 8 12 -2 13 3 14 -2 15 -2 16 -5
~off> 5 5 6 6 7 -4 10 -2 12 -6 13 -2 14 -3 15 6
~offe 2 2 4 2
~offn 13 5
~ohl> 0 8 16 -4
~ohne 6 14 7 -2 9 -2 12 -3 13 -3 14 -2 16 2
~ohnu 1 3 3 3 5 -2 6 8 9 11 12 -6 13 -2 14 -2 16 -8
~ohr> 5 2 7 3
~ohre 7 5 8 5 15 -2 16 -2
~oile 5 4 7 5 9 9 12 -2 13 -2 14 -2 16 -5
~oing 1 3 8 -12 9 24 12 -2 13 -3 16 -3
~oise 10 6 15 -2
~oke> 1 2 7 -2 11 -2 12 -2 13 11 14 5 15 -3 16 -4
~oken 3 3 5 4 6 -6 7 -3 10 -3 11 -2 12 7 13 -4 14 5 15 -2 16 6
~oker 11 4 15 -4
~old> 3 13 9 4 10 -5 12 -2 13 -2 14 4 16 -5
~ole> 4 2 5 -3 7 3 8 -2 9 -3 12 22 13 -2 14 -2 15 -2 16 -9
~oll> 8 2 14 8 16 -2
~olt> 3 5 6 2 10 -3
~ome> 3 -3 6 2 7 -3 8 -2 9 -2 10 4 12 -5 13 -2 14 -2 15 -2 16 17
~omeb 13 -2 14 2 15 -2 16 9
~omeo 3 -4 7 -2 9 -2 12 -3 13 15 14 4 15 -2
~omes 1 -4 9 5 14 4
~omet 2 -12 8 -2 9 -2 12 -3 13 -2 14 4 15 -2 16 26
~omin 1 4 5 3 7 -2 11 -2 12 2
~omme 3 2 4 9 7 -2 8 -3 12 -6 13 -3 14 -2 15 -2 16 11
~ommt 1 2 6 11 8 -2 9 -2 10 5 12 -3 13 -3 14 -2
~one> 3 -3 7 -2 8 -2 9 -2 12 -4 13 12 14 3 15 -2 16 2
~ong> 7 -2 9 -2 10 5 12 -2 14 7 16 2
~only 7 -7 8 2 9 13 12 -2 16 -2
~onne 5 -3 14 12 16 -2
~onox 0 2
~ont> 6 -3 7 -2 8 -2 11 2 12 10 14 -2 15 5 16 -6
~ony> 1 -2 3 7 9 -2 12 -2 13 -2 14 10 16 -3
~ood> 5 -5 7 -2 11 3 14 -2 15 -2 16 16
~oof> 9 -3 12 9 14 4 16 -3
~ook> 7 -2 8 -2 9 -2 12 -3 13 -3 14 -3 15 -2 16 21
~ooke 6 2 11 4 15 -4
~oom> 4 -2 6 -2 8 2 12 3
~oor> 2 -2 6 3 7 -2 8 -2 9 -2 12 13 13 -6 15 3 16 -3
~oorb 12 4 13 6 16 -3
~oors 3 -2 8 -2 12 -7 13 17 14 -2 15 7 16 -7
~oose 4 2 7 3 9 2
~open 6 3 12 6 14 -4 15 -2 16 -2
~oper 6 -3 12 3
~opfe 7 6
~opft 5 -2 7 5 9 2
~ople 13 -2 14 3 15 2
~oppe 8 6 11 3 12 -2 16 -2
~ops> 9 4 10 2 11 4 12 -2 16 -2
~ore> 3 -8 6 2 16 10
~orge 4 5 12 -2 14 -5 16 7
~ork> 3 -7 7 3 16 10
~orki 8 6 10 3 11 2 12 -3 16 -3
~orni 2 -2 4 5 5 -2 7 8 12 -3 16 -2
~orpe 9 5
~orri 1 2 12 -2 14 4 15 6 16 -2
~ors> 3 -2 8 -2 9 3 12 -7 13 17 14 -2 15 6 16 -8
~ort> 2 10 5 2 7 -2 16 -4
~ose> 5 -5 6 -3 7 6 8 3 16 -2
~osed 3 2
~oss> 0 5 2 -3 4 -2 7 -2 8 2 9 -2 12 11 13 5 14 -3 15 -2 16 -7
~osse 4 2
~ost> 8 2 12 2 13 4 16 -3
~othe 15 4 16 -2
~oud> 11 4 12 -2 15 8 16 -2
~ough 5 7 7 -2
~ould 7 -2 8 -5 9 -2 12 12 14 -4 15 -3 16 13
~ound 1 2 3 4 4 2 10 -4 12 -3 13 4 16 -2
~our> 1 -4 3 2 5 2 7 -2 8 2 9 -2 10 -3 12 4 13 -7 14 2 15 -2 16 10
~ours 1 -6 14 6 15 5 16 -3
~out> 7 -2 8 -4 9 8 10 2 12 -6 13 15 14 -3 16 -5
~ove> 4 -3 9 -2 10 2 11 5 12 -2 14 2 15 6 16 -3
~oven 1 4 8 -3 9 -3 11 10 12 -2 16 -2
~over 5 5 7 -5 8 3 12 -2 14 3
~owel 5 2
~ower 2 19 5 -11 7 12 9 -2 12 -4 13 -2 14 -2 16 -6
~owin 5 -2 14 5
~own> 1 -2 2 19 3 -2 4 4 7 -4 8 -8 10 5 11 -2 12 7 13 -4 14 -3 15 -2 16 -5
~owns 1 2 6 2
~ows> 1 -2 9 4 10 5 11 4 12 -2 13 -2 14 2 16 -3
~oxid 0 2
~pain 12 7
~pane 4 6 12 -3
~park 7 -5 8 19 9 -3 10 -2 11 -2 14 -4 15 -5 16 6
~part 3 -2 6 2 7 -2 15 3
~path 14 3
~ped> 7 2 8 4 9 -2 11 2 12 -2 14 2 16 -3
~pen> 6 2 12 8 14 -5 15 -2 16 -2
~penh 14 5
~pens 4 4
~peop 13 -2 14 3 15 2
~per> 9 4 12 3 16 -2
~perl 6 -3 12 3
~perr 6 2 7 -2 8 -2 9 -2 12 -3 13 20 15 -2 16 -7
~pfen 4 3 7 6 15 -2
~pft> 5 -2 7 5 9 2
~piel 15 5
~piep 11 3
~ping 4 5 5 4 7 2 9 -2 12 -5 15 7 16 -3
~pipe 2 -2 5 3 7 9 15 -3 16 -2
~plac 2 -4 7 4 12 4 16 -3
~plas 4 3
~plat 4 9 5 2 7 -2 12 -4 14 -2 16 3
~play 10 6
~ple> 13 -2 14 3 15 2
~plea 5 -4 6 -2 7 2 8 -2 9 -2 10 -2 12 -3 16 17
~plug 7 3
~powe 2 24 7 -2 9 -2 12 -4 13 -2 14 -2 16 -7
~pped 7 3 8 5 9 -2 11 2 12 -2 16 -2
~ppen 1 2 4 3 7 -3 8 -2 9 -2 12 -3 13 -2 14 3 15 -2 16 9
~ppin 4 6 5 3 7 4 12 -5 16 -2
~pram 2 -2 7 -2 12 -2 13 7 16 4
~prea 5 2
~pres 7 4
~prit 5 -7 7 9
~prob 8 -2 9 -2 12 -4 13 -2 14 -2 16 20
~prop 6 -3 12 3
~prun 4 -3 8 -5 10 3 11 4 12 12 16 -3
~psta 2 -3 5 3 15 9 16 -2
~pudd 2 2 8 -2 9 -4 12 -2 14 11
~pulk 7 8 16 -2
~put> 5 -2 16 7
~putt 7 -2 9 -2 13 -3 14 -2 16 12
~putz 4 2 12 3 16 -2
~qual 1 5 14 -2
~rack 4 3 9 2 12 4 16 -3
~radi 5 3 7 -2 9 14 12 -2 14 -4 16 -2
~rage 4 5 5 6 7 -4 8 4 9 -4 12 2 13 -2 14 4 15 -2 16 -4
~rail 12 19 13 -2 14 -2 16 -5
~rain 9 -3 11 2 12 4 14 4 16 -2
~ram> 2 -2 10 2 16 6
~ranc 4 2 6 -6 7 -2 8 -2 12 11 13 -2 14 8
~rand 1 -4 12 7 13 5 14 -2 16 3
~rang 13 8 16 -2
~rank 11 8 12 3 16 -2
~rann 1 2 8 4
~rauc 1 5 7 -2 8 -2 9 5 10 -2 12 -3 13 8 15 -2 16 -2
~raum 1 3 8 6 10 -7 14 7 16 -3
~raus 3 5 7 -2 8 3 9 -2 10 -3 12 -2 16 6
~rbox 12 4
~rch> 4 2 12 -2 14 -2 16 5
~rden 2 -2 3 -2 5 -2 7 2 8 -2 10 -2 11 -2 12 11 13 -2 14 -4 15 12 16 -2
~rdge 0 8 10 2 16 -5
~rds> 12 4
~reak 12 4
~ream 5 2
~rech 13 4 16 2
~red> 1 -2 7 -2 10 3 16 3
~ree> 8 -5 12 10 16 -2
~reet 6 3 12 -2
~rehe 9 5
~rein 10 -2 14 3
~ren> 1 2 10 2 13 3 16 -2
~renn 1 4 7 -2 8 2 9 20 11 -2 12 -3 13 -2 14 -3 15 -2 16 -6
~repp 4 4 5 2 7 -2 14 4 16 -2
~res> 1 2 9 -6 12 3 14 7
~ress 7 3 14 3 16 -2
~rett 14 3
~rflo 5 -2 14 5
~rgen 4 4 12 -3 14 -6 16 13
~rich 5 -7 6 -2 7 6 12 19 13 -2 14 -2 15 -2 16 -6
~rida 16 2
~ridg 7 -3 11 6
~rido 1 2 12 -2 14 4 15 6 16 -2
~riec 2 2 7 2
~rief 12 2 13 5
~rill 1 2 12 -2 13 -2 14 2 15 2 16 3
~rin> 0 7 3 3 16 -4
~ring 3 -2 7 -4 8 4 9 8 10 -2 11 -2 12 -5 13 13 14 -4 15 2 16 -3
~ripp 5 3 7 4
~rips 5 -2 7 7 8 9 11 -5 16 -2
~riss 12 8 16 -2
~ritz 5 -7 7 9
~rive 5 2 7 -3 8 -2 9 -2 12 24 13 -4 14 -3 15 -2 16 -4
~rkin 8 5 10 3 11 2 12 -3
~rks> 14 -2 15 7
~rly> 6 -3 12 2
~rme> 9 9 16 -2
~rnin 1 2 4 2 5 -2 7 7 12 -2 16 -2
~roch 4 3 7 11 8 -2 12 -4 14 -2 16 -3
~rock 1 2 11 3
~roff 4 2 12 -2 13 5
~rohr 5 2 7 7 8 4 12 -2 15 -2 16 -2
~roke 3 4 5 4 6 -6 7 -4 10 -3 11 -2 12 6 13 -4 14 5 15 -2 16 6
~rom> 2 2 4 -2 5 2 7 -2 8 -2 12 -3 15 2 16 2
~rong 7 -2 9 -2 10 5 12 -2 14 7 16 2
~ront 6 -3 8 -2 9 -2 12 6 13 2 15 8 16 -6
~roof 9 -3 12 9 14 4 16 -3
~room 4 -2 6 -2 8 2 12 3
~rop> 15 2
~rope 6 -3 12 3
~ropf 9 2
~ross 2 -3 8 5
~roug 5 8 7 -4
~roun 3 4 10 -4 12 -2 13 6 16 -2
~rper 9 5
~rren 6 2
~rrid 1 2 12 -2 14 4 15 6 16 -2
~rrt> 7 -2 8 -2 9 -2 12 3 13 20 14 -2 15 -2 16 -8
~rry> 3 3 10 -2
~rst> 5 6 9 -2
~rstu 3 3 10 9 16 -2
~rtur 6 -5 12 6
~rty> 9 -2 11 3 12 7 14 -4 15 2
~ruck 5 7 7 -5 8 -3 9 -5 12 -6 13 -3 14 -2 15 17 16 4
~ruhe 7 -2 8 -2 9 -2 12 -2 13 -3 15 9 16 9
~run> 2 -2 5 2 10 2 15 2
~rung 1 -3 4 -3 7 -2 8 2 9 3 10 2 11 3 13 -2 14 -2 15 6 16 -3
~runn 15 6
~runt 4 9 12 -3
~rwel 1 -7 14 8
~ryer 11 4
~rywh 14 9 16 -2
~safe 16 3
~sam> 7 2 10 3
~sch> 2 2 12 11 16 -3
~scha 1 -4 2 2 8 8 16 3
~schb 7 21 12 -5 13 -2 16 -4
~sche 1 -3 3 5 5 6 6 2 7 -5 12 -4 13 9 14 -3 16 -2
~schi 11 8 13 3 15 -2 16 -4
~schk 3 2 5 -6 7 8 11 3
~schl 4 -2 6 10 7 -2 8 -3 9 -3 12 -4 13 6 14 -3
~schm 2 2 11 5
~schn 7 -2 8 -2 9 -2 12 5 13 -2 14 7 15 -2
~scho 0 5 3 -2 5 2 7 -2 8 -2 9 -2 10 2 12 -3 13 -2 14 -2 16 10
~schr 7 -2 11 7 12 3 15 3 16 -3
~scht 7 7 9 -2 10 2 12 2 13 2 15 -2 16 -4
~schu 1 2
~schw 8 -3 9 -2 12 25 13 -3 14 -2 15 -2 16 -9
~seco 8 2
~sed> 3 2
~see> 1 3 7 -2 8 -2 9 -2 12 -4 13 -2 14 -3 15 -2 16 20
~sehe 1 3 5 -2 15 2
~sehr 10 3
~seit 1 2 10 2 12 -2 13 -2 14 2
~sel> 6 13 8 -2 12 -3 13 8 16 -6
~seme 10 4
~sen> 4 5 6 5 12 -5 16 -2
~ser> 5 6 7 8 8 -2 9 7 12 -4 13 -2 14 -2 15 -2 16 -6
~ses> 4 2 15 2
~shed 6 3 7 -2 8 -2 12 -4 13 22 14 -2 16 -7
~sher 1 -3 7 -2 11 11 12 -4 13 14 16 -9
~shin 1 2 5 2 7 -2 11 3
~shoc 2 2
~shou 7 -2 12 -2 13 -2 14 -4 15 9 16 8
~show 5 -11 7 14 9 2 10 4 11 3 12 -2 13 -2 16 -2
~shut 12 3 15 9 16 -5
~sich 0 4 1 -2 4 8 7 3 9 3 12 -3 13 -2 14 -3 16 -6
~side 5 -7 7 9
~sie> 0 8 16 -4
~sin> 7 3
~sinc 2 -2 7 8 10 2 16 -2
~sind 12 -2 16 12
~sing 5 2 7 -2
~sink 7 3
~sitz 3 3 10 -3
~skas 2 2
~slow 10 3
~smal 9 -3 12 7
~smel 0 2 14 5 16 -3
~smok 1 2 3 -3 11 -2 12 -2 13 12 14 7 15 -3 16 -4
~snt> 7 2 9 -3 10 5 11 8 12 -2 13 3 14 -2 15 -2 16 -5
~soak 5 2
~sock 8 10 16 -2
~some 2 -9 3 -3 7 -2 8 -2 9 -3 10 -2 11 -2 12 -6 13 8 14 7 15 -4 16 22
~son> 9 5
~spar 13 3
~sper 6 2 7 -2 8 -2 9 -2 12 -3 13 20 15 -2 16 -7
~spie 3 -7 10 10 15 4
~spre 5 2 13 4 16 -2
~spri 5 -7 7 9 9 2
~spru 4 -3 7 -2 8 -2 10 3 11 4 13 -2 16 7
~spul 7 9 11 4 12 -2 16 -3
~ssch 1 4
~sse> 12 5 15 7 16 -2
~ssel 6 13 7 -2 8 -2 12 -3 13 8 16 -6
~ssen 1 -2 4 5 6 6 8 2 12 -5 16 -2
~sser 5 6 7 12 8 -2 9 5 12 -4 13 -3 14 -2 15 -2 16 -6
~sst> 4 9 9 4 12 -4 13 -2 14 -2 15 -3 16 4
~sste 7 -2 9 4 12 14 13 -2 15 -2 16 -5
~ssur 7 4
~stai 1 4 2 -2 4 5 5 2 7 -2 9 -2 12 -2 13 -2 15 4 16 -5
~stan 15 7 16 -2
~star 11 2 15 7 16 -2
~ste> 7 -2 9 4 10 2 12 13 13 -2 14 -2 15 -2 16 -5
~stec 2 3 8 5 10 2
~steh 1 2 5 9 7 -3 12 -2
~stei 12 -2 16 5
~stel 7 -2 8 -2 12 15 13 -2 14 -2
~sten 7 5 8 -2 13 3 16 -2
~ster 4 4 7 -2
~stic 10 3 13 2 16 -2
~stif 13 2
~stil 12 -2 16 10
~stin 10 -3 12 -2 14 12 16 -3
~stoc 8 21 12 -3 13 -2 14 -7 16 -4
~stop 5 2 7 2 8 4 11 5 12 -3 13 -2 16 -4
~stor 9 5 12 -2 15 9 16 -4
~stra 13 8 16 -2
~stre 6 3
~stri 7 -2 12 24 13 -2 14 -2 15 -2 16 -7
~stro 5 -2 7 -2 8 4 14 7 16 -2
~stuc 3 2 12 2
~stuh 3 3 10 9 16 -2
~stun 1 3 13 -2 15 9 16 -2
~stur 4 2 6 6 7 -2 12 5 14 -2 15 -2 16 2
~supp 16 10
~sure 1 -2 5 -2 7 3 16 3
~szah 16 4
~tag> 0 6 10 2 15 5 16 -5
~tage 3 7 12 -2 14 2 16 -2
~tain 1 4 5 2 7 -2 8 -2 9 -2 12 18 13 -2 14 -2 16 -8
~tair 1 4 2 -2 4 5 5 3 7 -2 9 -2 12 -3 13 -2 15 4 16 -5
~take 7 5 8 -5 11 2 12 10 16 -4
~tap> 7 13 9 -2 16 -3
~tark 15 2
~tart 11 2 15 7 16 -2
~tch> 7 -2 8 21 13 -2 15 -3 16 -6
~tche 5 3 8 -2 9 -2 12 -2 13 -2 14 -2 16 14
~teck 2 3 8 5 10 2
~tect 13 5
~ted> 4 3 12 -4 16 8
~teht 1 2 5 9 7 -3 12 -2
~tein 12 -2 16 5
~tell 7 -2 8 -2 12 14 13 -2 14 -2
~ten> 0 3 1 -5 4 6 8 -3 9 -3 10 -2 11 -2 13 -2 16 6
~tens 2 2 12 -3 13 6
~ter> 3 -2 5 5 7 5 9 3 13 -3 14 -3 15 -2 16 -3
~terb 12 4
~tern 2 -5 8 5 15 2
~tert 12 2
~tery 13 7
~tes> 4 4 7 9 9 -2 12 5 13 -2 14 -2 16 -8
~test 8 -2 12 -2 13 6 16 6
~tet> 9 5 12 -2
~than 1 -2 8 -2 12 -3 13 -3 16 19
~the> 12 5 14 2 16 -4
~ther 1 3 5 -4 7 3 9 3 14 3 16 -4
~thic 1 3
~thin 1 9 2 -10 4 -2 7 -2 8 -3 11 -2 12 -3 13 -2 16 19
~this 3 3 7 8 10 -2 16 -2
~thre 14 7 16 -2
~thro 4 -2 5 6 7 -4 8 4 12 3 16 -2
~tief 5 12 7 -4
~tiff 13 2
~tig> 10 2
~til> 4 -2 7 -2 12 -2 13 -2 15 3 16 11
~tile 4 -9 12 17 16 -2
~till 12 -2 16 10
~time 5 10 7 -3
~ting 7 -3 8 -3 9 9 10 -2 11 -2 13 7 16 -2
~tink 10 -3 12 -2 14 12 16 -3
~tion 8 11 10 2 13 -2 16 -7
~tle> 8 9 10 2 11 -4 12 -2
~tock 8 21 12 -3 13 -2 14 -7 16 -4
~toil 5 2 7 11 12 -2 16 -2
~ton> 8 -3 10 6
~tonn 5 -3 14 13 16 -2
~too> 8 2 9 4
~top> 1 2 5 2
~topf 4 -3 7 5 12 3
~topp 8 6 11 3 12 -2 16 -2
~tops 10 3 11 5
~tor> 5 2 7 -3 8 -2 9 7 10 6 12 4 14 -5 16 -4
~tors 9 5 16 -2
~towe 5 2
~tran 6 -6 7 -2 8 8 9 -2 12 8 14 6 15 -2 16 -5
~tree 4 2 6 2 8 -4 12 8 16 -2
~trep 4 4 5 2 7 -2 14 4 16 -2
~tric 7 -3 8 2 9 -2 12 19 13 -3 14 -3 15 -2
~troc 1 2 11 3
~trom 5 -2 7 -2 8 5
~tron 14 9 16 -2
~trop 9 2
~tsch 10 3 12 4
~tte> 0 5 3 -2 9 7 10 -3 12 -4 15 -2
~tten 4 8 8 -2 12 5 13 -2 14 3 16 -4
~tter 3 -2 4 -2 7 12 8 -3 9 -3 11 -2 12 10 13 4 14 -4 16 -8
~ttin 8 -2 9 -3 12 -3 13 -2 14 6 15 -2 16 11
~ttle 6 -7 8 7 10 2 11 -3 12 -3 14 11
~tton 8 -3 10 6
~tuck 3 2 12 2
~tuhl 3 3 10 9 16 -2
~tund 1 3 13 -2 15 9 16 -2
~tung 5 -6 7 7 8 2
~tur> 4 -2 6 2 7 -2 9 -2 12 11 13 -2 14 -2 15 -3
~turn 2 2 4 -2 5 10 7 -3 8 -2 12 -2
~turz 4 6 12 -2
~twas 13 7
~two> 4 -2 12 2
~tzt> 2 4 4 -3 5 -4 7 6 12 2
~tzte 1 -8 12 9 16 4
~ualm 1 5 14 -2
~uber 4 2 8 2 14 2 15 2
~uch> 1 3 8 2 12 -2 16 2
~uche 13 3 16 2
~uchm 1 2 13 10 14 -2 16 -3
~ucht 1 -5 7 -2 8 8 9 8 13 -2 16 -3
~uck> 3 2 7 2 12 2
~ucke 5 7 7 -4 9 2 12 -2
~uddl 2 2 8 -2 9 -4 12 -2 14 11
~ufen 12 -3 13 13 16 -5
~uft> 7 2 13 2 14 2 16 -3
~ufzu 7 -2 10 11 12 -3 14 2 16 -3
~uge> 4 2 7 -2 8 -2 9 -2 12 24 13 -2 14 -2 15 -2 16 -9
~ugh> 5 7 7 -3
~ught 1 6 16 -3
~uhl> 3 3 10 9 16 -2
~uhls 11 9 16 -2
~uhr> 7 9 12 -2 14 -6 16 6
~uild 1 -2 5 -5 6 3 7 5 9 -2 12 -2 15 6 16 2
~ulb> 8 5
~uld> 7 -2 8 -5 9 -2 12 12 14 -3 15 -3 16 13
~ulka 7 8 16 -2
~ull> 5 -2 7 -2 8 -2 12 15 13 -2 14 3 16 -5
~umpe 8 -5 12 -2 14 20 16 -4
~ums> 7 -2 8 26 12 -6 13 -8 16 -3
~und> 4 6 8 -2 12 -5 13 2 15 2 16 -2
~unde 4 6 7 -3 8 -4 9 12 10 -2 12 -8 13 -4 14 13 15 3 16 -10
~undi 1 2 8 -2 9 -2 13 -3 15 -2 16 12
~undr 2 2 11 6
~ung> 1 -3 2 -2 4 -3 5 -2 6 2 7 -2 8 7 9 13 10 -2 12 -7 13 -5 14 -4 16 6
~unge 5 -8 7 8 8 2 10 3
~ungs 2 2 6 4
~unkt 2 3 8 2 11 2
~unni 15 6
~uns> 3 5 10 -2 14 2 15 2 16 -2
~unte 4 6 12 -3 14 -2 15 2 16 -2
~unti 2 -4 4 -2 7 -2 8 4 12 -2 13 -2 15 3 16 11
~uppl 16 10
~upst 2 -3 5 3 15 9 16 -2
~urch 1 2 4 6 8 2 12 -3 14 -2
~ure> 7 3 12 -3 14 7 16 -2
~urge 16 8
~urin 14 3
~urn> 2 2 4 -2 5 10 7 -3 8 -2
~urni 1 3 12 -2 14 6 16 -2
~urs> 1 -6 14 6 15 5 16 -3
~urst 5 6 9 -2
~usch 7 12 9 -2 12 -2 13 2 16 -3
~use> 4 2 8 9 11 -5 12 -2 14 -5 16 6
~usge 6 -2 7 -2 12 -3 13 19 14 -2 16 -7
~ush> 6 2 7 6 12 -2 16 -2
~uss> 2 2 5 -2 7 14 9 -2 12 4 13 -2 14 -3 15 -2 16 -4
~usse 1 -2 4 3 6 11 9 -2 10 3 12 -4 13 6 14 -2 16 -7
~usst 7 -2 9 4 12 14 13 -2 15 -2 16 -5
~ust> 5 2 9 5 14 -4
~ustu 4 -2 6 4 7 -2 8 -2 12 8 15 -2 16 3
~ute> 4 4 7 -2 8 -2 9 -2 12 -3 15 4 16 6
~uten 0 6 4 4 16 -5
~utt> 7 -2 9 -2 13 -3 14 -2 16 12
~utte 3 -2 7 -2 10 2 12 16 13 -2 14 -2 16 -4
~utto 8 -3 10 6
~utz> 4 2 12 3 16 -2
~valv 5 7
~vato 3 2 10 9 16 -3
~ven> 1 4 8 -3 9 -3 11 10 12 -2 16 -2
~veni 4 -2 7 2 15 2
~ver> 1 -2 5 6 7 -5 8 2 13 9 15 -3 16 -4
~verb 1 -4 7 -2 8 -2 9 -2 12 -2 13 -2 14 -2 16 21
~verf 5 -2 14 5
~verr 1 4
~vers 1 -3 7 5 16 2
~very 1 8 7 -2 8 -3 9 -3 11 4 12 -3 13 -6 15 13 16 -6
~ves> 14 4
~ving 1 3 13 -2 16 5
~voll 14 8 16 -2
~vom> 1 -7 4 5 8 9 12 -3 14 -2 16 3
~von> 3 2 4 3 12 -3 14 -2 15 4
~vor> 8 4 12 -2 14 2
~wack 7 17 8 -2 9 -2 12 3 13 -3 16 -5
~wall 4 -3 5 2 7 -2 12 8 14 8 16 -4
~wand 4 11 12 3 14 -3 16 -2
~wann 9 2 10 2 12 -2 13 2 16 4
~ward 6 -2 12 9 16 -2
~warm 7 -10 8 -2 9 28 11 3 12 -3 13 -2 14 -2 16 -5
~was> 1 4 8 -5 9 -2 13 7 14 -2 16 6
~wasc 2 2 7 2 11 7 14 -2 15 -2 16 -2
~wash 7 2 11 10 12 -2 14 -2 16 -2
~wass 5 6 7 12 8 -2 9 6 12 -4 13 -2 14 -2 15 -2 16 -6
~wate 4 -2 5 6 7 14 8 -2 9 8 12 -3 13 -2 14 -2 15 -2 16 -6
~way> 4 9 7 -2 8 -3 9 -2 11 3 13 -3 14 -2 15 -2 16 7
~week 14 -2 15 6 16 -2
~weg> 12 -2 16 10
~wei> 3 7 8 3 16 -2
~weit 13 2
~well 1 -7 14 8
~wer> 1 -6 2 17 5 -10 7 11 9 -2 13 -2 14 -2
~werd 2 -2 4 -2 5 -2 7 4 10 -2 11 -2 12 12 14 -4 15 14 16 -11
~wet> 5 -2 7 -3 8 -2 9 -2 12 24 13 -2 16 -7
~when 1 -2 7 3 8 10 9 -4 10 5 11 -5 13 7 14 -2 15 -3 16 -6
~wher 7 -2 12 -2 13 -2 14 7 16 6
~who> 5 -5 12 -3 16 19
~whol 5 -3 7 6
~wied 9 2 12 -3 13 -2 16 8
~will 2 -2 7 6 8 -2 10 3 12 -3 13 -2 14 -2 16 8
~wind 4 6 12 4 16 -2
~wing 5 -2 14 5
~wir> 3 4 8 -2 9 -2 12 -3 13 -2 14 -2 15 -2 16 14
~wird 3 -2 7 -2 8 -2 10 2 11 4 12 -2 15 5 16 3
~wire 2 3
~wisc 3 7 16 -2
~with 2 -2 3 -2 5 2 10 3
~wnst 1 2 6 2
~woch 14 2
~wohl 0 8 16 -4
~wohn 1 2 3 2 5 -2 6 7 7 -2 9 12 12 -6 13 -3 14 -2 16 -3
~wont 9 2 11 3 12 9 14 -4 16 -3
~work 3 -6 4 -2 7 3 8 5 12 -3 14 -3 15 4 16 5
~yard 2 24 5 3 7 -2 8 -9 9 -2 12 -4 13 -2 14 -3 15 5 16 -6
~year 5 -6 12 3 16 6
~yer> 11 4
~ying 2 3 8 -2 12 -3 13 19 14 -2 15 -3 16 -7
~you> 6 5 12 -3 13 -2 14 -2 16 10
~ythi 1 14 8 -2 14 -3 16 -3
~ywhe 14 9 16 -2
~zahl 1 -9 8 2 16 13
~zeig 3 -7 9 6 10 7 11 3 16 -2
~zen> 11 3
~zieg 4 6 12 -2
~zieh 11 2 14 3
~zimm 4 3 6 -5 9 2 12 6
~zkor 9 5
~zug> 7 -2 8 -2 10 13 12 -2 13 -2 14 2 16 -3
~zund 1 -2 7 -2 8 -2 9 24 11 2 12 -3 13 -2 14 -2 15 -2 16 -7
~zung 9 13 16 -3
~zwei 3 7 8 2 12 -2 16 -2
~абут 12 -2 14 8
~ався 7 3 10 3 12 -4 13 4
~адає 3 -2 8 9 10 4 12 -2 16 -2
~аза> 7 2
~аков 5 3 7 6 16 -3
~акри 5 2 7 3 12 5 16 -2
~ала> 1 -4 2 5 4 -2 8 -3 12 4 14 5
~алас 8 4 11 5 12 -4
~але> 2 -2 9 5 11 2 16 -3
~ален 7 -2 9 13 16 -3
~али> 4 -2 5 -2 6 9 7 -2 8 -3 9 -2 11 -2 12 -12 13 10 14 20 15 -2 16 -8
~алив 2 3
~алил 4 2
~алко 12 2 14 6 16 -2
~ало> 5 7 7 -5 10 2 14 2
~альн 1 2 7 -3 11 7
~алі> 0 2 8 3
~аліз 13 -2 15 6
~амав 7 3 10 3 12 -4 13 4 16 -2
~амал 6 11 8 3 11 4 12 -8 13 -2 16 -2
~аман 8 -2 12 16 13 -2 14 -2 16 -2
~амер 4 -3 11 4 13 6 16 -3
~ами> 5 27 7 -4 8 -2 10 4 11 -2 12 -8 13 -2 14 -4 16 -6
~амик 2 7 6 11 12 -7 16 -3
~амок 3 2 6 5 12 -4 13 8 14 -2 16 -3
~ампа 8 15 10 -5 12 -2 16 -2
~ана> 5 2 7 -2 8 -2 12 16 13 -2 14 -2 16 -3
~анг> 5 3 7 -3
~анку 12 -2 15 13 16 -3
~анні 5 -7 7 10 8 2 12 5 16 -3
~ано> 0 15 5 -3 7 5 9 -8 11 5 12 -2 13 -2 16 -4
~апад 3 -2 8 9 10 4 12 -2 16 -3
~апах 7 4 14 4 16 -2
~апає 9 2
~арбу 12 20 13 -2 16 -4
~арея 9 7 15 -3
~ареі 9 4
~арти 0 11 6 15 7 -3 8 -2 9 -5 12 -9 16 -3
~аряч 7 -2 9 15 12 -2 16 -3
~астр 3 7 16 -2
~ась> 4 2 7 6 8 2 11 3 12 2 13 -2 14 -2 16 -5
~атар 1 -3 9 9 13 4 15 -3
~ати> 12 9 13 -2 16 4
~атчи 1 -4 8 2 13 4
~ахне 1 2
~аху> 4 5 12 -2
~ацює 9 2 10 4 16 -3
~ація 13 -2 15 6
~ачин 6 -6 10 2 12 7 16 5
~ашин 1 3 7 -4 11 6 13 -2 15 5 16 -2
~ають 5 2 7 -4 8 -4 9 -3 10 -3 11 -3 12 -4 13 3 14 2 15 33 16 -11
~аєть 5 2 6 6 7 2 11 2 12 -7 13 3 16 -3
~балк 12 2 14 6 16 -2
~бата 1 -3 9 9 13 4 15 -3
~били 2 20 7 -3 8 -6 9 -2 12 -4 13 -3 14 -2 15 -2 16 8
~бира 14 3
~боил 9 2
~брии 2 2
~бува 12 8
~буть 12 -2 14 8
~біля 6 -2 8 7 10 -4 12 8 16 -3
~вав> 4 4 12 -2
~вал> 5 2 12 8 14 -2
~вали 4 14 7 -2 8 -2 9 -2 12 -12 13 -2 14 20 15 -2 16 -6
~вало 5 8 7 -5
~валі 0 2 8 3
~ванн 5 -5 7 8 8 2 12 5 16 -3
~варт 0 11 6 15 7 -3 8 -2 9 -5 12 -9 16 -3
~вати 5 -2 6 -9 12 17 16 2
~вач> 7 4 12 -2
~вают 3 2 5 4 6 -2 7 -2 8 -2 9 -2 10 -3 11 -2 13 -3 14 -3 15 23 16 -8
~ває> 5 -2 7 4 8 12 12 -3 14 -2 16 -4
~ваєт 5 5 7 2 16 -2
~вели 16 4
~вере 12 2 14 2
~верс 1 4 4 9 8 3 12 -2 16 -6
~верх 3 4 7 -3 8 -3 9 -2 10 9 11 -2 12 -4 13 -3 14 -3 15 20 16 -10
~веря 12 -7 13 23 15 -2 16 -5
~вері 3 2 6 7 8 -2 11 -2 12 9 13 -2 14 -3 15 -2
~весь 5 -2 15 12 16 -3
~вечі 1 2
~вже> 5 3 7 -4 9 12 12 -3 13 -2 16 3
~виби 8 16 11 -2 16 -3
~виит 3 4
~вими 8 10 16 -2
~вино 5 6 7 -6
~випа 2 6 4 11 8 -4 12 -3 16 -2
~витя 3 10 10 -5 11 8 16 -3
~вка> 8 -2 11 3 12 11 14 -2
~вмик 8 5 9 2 11 2
~вого 1 5 11 -3
~вода 5 4 7 9 12 -2 16 -3
~води 7 13 8 -2 9 8 12 -2 13 -2 16 -6
~воду 7 5 9 -6 11 3
~воді 14 2
~ворі 1 -3 5 2 7 -3 9 -3 10 -2 11 -2 12 19 13 10 14 2 15 -2 16 -12
~вся> 7 2 10 3 13 3 16 -2
~вход 4 2 8 3 13 2
~вхід 12 7 16 -2
~від> 0 14 1 -3 2 2 9 -8 14 3 16 -2
~відк 3 2 10 -2 12 3 16 6
~відп 4 -3 8 -2 9 -2 12 3 13 -2 14 -2 16 14
~відр 5 27 7 -2 12 -7 13 -2 14 -2 16 -6
~відч 1 2 11 2 12 3 14 -2
~вікн 1 3 12 5 14 -2 15 2
~вірк 16 2
~вітл 1 -3 3 3 8 16 9 -2 10 -3 12 -2 16 -3
~газ> 2 -2 7 -2 12 -2 13 -2 16 15
~газо 0 2
~гано 0 14 5 -3 7 5 9 -8 11 5 12 -2 13 -2 16 -4
~гаря 7 -2 9 15 12 -2 16 -3
~гніт 3 11 10 -5 16 -2
~голо 0 2
~гори 11 6 14 -2
~горі 1 6 8 12 11 -3 12 -2 14 -2 16 -3
~гріє 11 3
~гуде 10 4 11 3
~датч 1 -4 8 2 13 4
~дах> 5 7 7 -3 8 -3 9 -2 13 -2 14 15 15 -2 16 -4
~даху 4 5 12 -2
~дає> 3 -2 8 8 10 4 12 -3 13 5 14 -2 16 -4
~двал 12 5 13 -2 14 4 16 -3
~двер 6 5 7 -2 8 -3 9 -2 13 10 14 -3 15 3 16 -3
~двор 1 -3 5 2 7 -3 9 -3 10 -2 11 -2 12 19 13 10 14 2 15 -2 16 -12
~день 1 -3 8 2 9 10 12 -3 13 -2 15 9 16 -7
~дере 12 2 14 2 16 -2
~дзво 7 -2 8 -2 9 -2 12 -2 13 9 16 5
~дим> 1 2 14 5
~диму 13 5
~дині 3 -4 10 4
~дити 10 5 14 -3
~дить 5 -8 7 10 10 -3 14 5
~дка> 16 3
~дкри 3 3 13 2
~длог 12 4
~длоз 7 2
~дних 6 -2 14 2
~дно> 2 6 8 -4 9 2
~дні> 7 -2 12 7 13 -2 14 -2 15 10 16 -4
~дом> 4 2
~домо 13 7
~допо 3 3 10 -2 16 7
~дорі 2 -2 5 2 7 -5 8 6 9 -2 12 -4 13 -3 14 21 15 -2 16 -7
~дпал 4 -3 12 5
~дрот 2 7 8 -3
~дтік 5 -2 7 4
~дуже 9 2 10 2 12 -3 15 4
~дуть 0 14 7 24 8 -2 9 -14 12 -3 13 -2 14 -2 16 -6
~дчин 1 2 11 2 12 3 14 -2
~дяку 8 -2 9 -2 12 -4 13 -3 14 -2 15 -2 16 21
~дять 3 -2 10 6 12 8 13 -2 14 -3 16 -3
~дів> 1 2 15 3 16 -2
~дізд 6 7 7 -2 8 -2 12 7 13 -2 14 2 16 -3
~еба> 8 4 12 10 13 -2 16 -3
~ево> 12 3
~евір 16 2
~един 3 -4 10 4
~едь> 9 3
~ежа> 1 15 16 -9
~ежит 2 23 7 -2 8 -5 12 -2 13 -2 16 -5
~екри 5 4 7 -2
~ектр 2 3 8 11 16 -7
~елек 2 3 8 11 16 -7
~елик 16 4
~ель> 2 20 8 4 9 -2 12 -4 13 -2 14 -4 16 -6
~еля> 2 -3 4 4 7 -2 12 20 13 -2 14 -2 15 -2 16 -6
~елі> 2 2 14 3
~емає 7 8 8 6 9 9 10 -2 11 -2 12 -4 13 -3 14 -3 15 -2
~ення 5 -2 7 -2 8 2 9 11 16 -2
~ень> 1 -3 8 2 9 10 12 -3 13 -2 15 9 16 -7
~ені> 14 9 16 -3
~епри 7 4 14 5 16 -2
~ерди 10 -3 14 7
~ерев 12 2 14 2
~еред 3 -4 10 4 16 9
~ереи 12 2 14 2
~ерек 5 4 7 -2
~ермі 16 7
~ерсі 1 4 4 9 8 3 12 -2 16 -6
~ерху 3 -2 7 -2 8 -2 9 -2 10 3 12 -3 13 -2 14 -3 15 23 16 -8
~ерях 12 -7 13 23 15 -2 16 -5
~ері> 3 2 6 7 8 -2 11 -2 12 9 13 -2 14 -3 15 -2
~есь> 5 -2 15 12 16 -3
~етка 2 7 8 4 12 -2 16 -2
~ече> 5 5 11 3
~ечір 1 2
~жає> 3 -2 7 -2 8 8 9 -2 10 16 12 -2 13 -2 14 -3 16 -4
~жден 9 14 12 -2 16 -4
~жежа 1 15 16 -9
~жежн 1 2
~жить 2 23 7 -2 8 -5 12 -2 13 -2 16 -5
~жна> 6 2 16 9
~жіть 3 3 10 -2 16 7
~закр 5 2 7 3 12 5 16 -2
~зали 2 3 7 2
~зами 2 7 6 11 12 -7 16 -3
~замо 3 2 6 5 12 -4 13 8 14 -2 16 -3
~запа 2 -2 3 -2 7 2 8 6 9 4 10 3 12 -3 14 2 15 -2 16 -5
~заст 3 7 16 -2
~заці 13 -2 15 6
~зачи 6 -6 10 2 12 7 16 5
~звер 5 2 7 -2 8 -2 9 -2 12 -3 13 -2 14 -2 15 24 16 -7
~звон 7 -2 8 -2 9 -2 12 -2 13 9 16 5
~зду> 8 -2 12 12 14 -2 16 -2
~зді> 1 2 6 5 13 -2 14 4 16 -2
~зетк 2 8 7 -2 8 4 12 -2 16 -2
~злам 10 2 11 3 12 7 14 -3 16 -4
~зміш 5 2 7 2
~зірв 4 4 5 5 6 2 7 -4 12 -3 16 2
~иваю 3 3 5 2 6 -2 10 -2 12 5
~иває 7 5 8 11 9 -2 12 -3 14 -2 16 -6
~ився 12 4
~иде> 1 3
~идор 1 2 5 3 7 -4 8 10 14 -2 16 -2
~ижде 9 14 12 -2 16 -4
~иити 3 4
~ика> 1 -3 7 18 8 4 9 -2 12 -6 14 -2 15 6 16 -10
~икач 8 10 16 -2
~икаю 6 2 8 3 11 -2
~икає 6 9 8 2 9 2 11 3 12 -6
~ики> 15 2
~ила> 12 12 16 -4
~илас 4 3 7 8 16 -3
~илер 9 2
~или> 2 18 7 -3 8 -6 9 -3 11 -2 12 -4 13 -3 14 -2 15 -2 16 12
~ило> 5 2
~ильн 8 3 11 6 16 -3
~имає 6 6 8 7 10 -5 11 4 13 -2 14 -2 16 -2
~имик 8 10 16 -2
~иму> 13 5
~ина> 7 4 11 7 14 -2 16 -4
~ини> 7 -2 8 -2 9 -2 11 -3 12 -4 13 -4 14 -2 15 4 16 19
~иною 5 6 7 -6
~ину> 3 24 10 -12 16 -3
~иньк 12 2 13 4
~иняю 10 2 13 -2 16 6
~иняє 1 2 6 -8 12 12 14 -2
~ині> 3 -4 5 -2 7 2 10 4
~ипит 12 5
~ирає 14 3
~ири> 1 2 15 2
~иру> 0 14 1 -2 6 10 7 -2 9 -8 12 -5 16 -3
~ись> 3 5 4 16 12 -6 14 -2 16 -3
~ита> 2 -2
~ите> 6 -2 12 14 16 -4
~ити> 3 2 5 3 7 -3 8 3 10 3 11 2 12 -3 14 -2 16 -2
~итка 4 -4 12 13 16 -2
~ить> 2 9 5 -5 7 3 8 -3 10 -3 11 2 13 4 15 -2 16 -5
~итьс 3 -2 10 6 11 7 16 -2
~иті> 1 4
~капа 9 2
~кач> 8 10 16 -2
~кают 7 -2 8 -2 12 -10 13 -2 15 26 16 -4
~кає> 3 4 5 -2 7 7
~каєт 6 9 9 2 11 3 12 -6
~квар 0 11 6 15 7 -3 8 -2 9 -5 12 -9 16 -3
~кии> 7 3 16 4
~кло> 4 10 6 -2 12 -2 14 2 16 -2
~ключ 6 2 7 -2 8 -2 9 -2 12 -2 13 12 14 -2 16 2
~кнен 10 9 16 -2
~кови 5 3 7 6 16 -3
~коли 3 -2 7 5 8 5 9 -2 10 3 11 -3 12 -4 13 -4 14 -4 15 -2 16 14
~кона 12 -2 14 8
~коні 1 2 4 -2 12 4
~кори 1 2 5 3 7 -4 8 10 14 -2 16 -2
~коте 7 -2 9 17 12 -2 13 -2 16 -5
~кою> 3 3 5 3 7 -3
~кран 5 5 7 5 16 -3
~крив 3 2 7 2 10 -2 12 4
~крин 12 2 13 4
~крип 12 12 15 -4
~крит 5 4 7 -2
~крич 3 4 13 -2 15 10 16 -2
~ктро 2 3 8 4 16 -2
~кухн 4 -2 12 2
~кую> 8 -2 9 -2 12 -4 13 -3 14 -2 15 -2 16 21
~кімн 5 10 6 -4 7 -2 12 3
~лама 6 8 11 2 12 3 14 -3 16 -4
~ламп 8 23 9 -2 10 -5 12 -3 13 -2 16 -4
~ланг 5 3 7 -3
~лась 4 2 7 6 8 2 11 3 12 2 13 -2 14 -2 16 -5
~ледь 9 3
~лежи 2 23 7 -2 8 -5 12 -2 13 -2 16 -5
~лект 2 3 8 11 16 -7
~ленн 5 -2 7 -2 8 2 9 11 16 -2
~лено 7 -2 8 -2 9 -2 12 -3 13 -2 14 -2 16 20
~лива 2 3 5 3 7 -5 11 4
~лика 1 2 7 2
~лила 4 3
~лита 2 -2
~лити 4 15 11 3 12 -8 14 -2 16 -2
~литк 4 -5 12 14 16 -2
~лить 1 2
~литі 1 4
~лка> 4 -2 10 2 11 3
~лкон 12 2 14 6 16 -2
~ллєт 5 2
~лова 0 2
~лога 12 5
~лодн 7 11 9 -2 16 -2
~лозі 7 2
~лопн 3 3 5 3 7 -3
~льни 8 3 11 6 16 -3
~льно 1 3 11 -2
~льні 11 5
~люч> 12 -2 13 14 16 -4
~лять 12 7 15 -3
~лєть 5 2
~ліза 13 -2 15 6
~ліфт 3 18 7 -3 9 -3 10 17 11 -2 12 -5 13 -3 14 -3 15 -3 16 -8
~лічи 2 2 8 5 16 -2
~мабу 12 -2 14 8
~мавс 7 3 10 3 12 -4 13 4 16 -2
~мала 8 4 11 5 12 -4
~маши 1 3 7 -4 11 6 13 -2 15 5 16 -2
~має> 3 -2 6 4 7 6 8 10 9 7 10 -5 12 -5 13 -4 14 -4 15 -3 16 -2
~мене 3 2
~мерд 10 -3 14 7
~миик 5 4 7 -4 11 3
~мика 2 5 6 8 7 -2 8 10 12 -7 13 -2 15 -2 16 -5
~мить 1 2 9 8 14 -2 15 -4
~мкне 10 9 16 -2
~мкну 9 7 12 -2 16 4
~мнат 5 10 6 -4 7 -2 12 3
~може 3 2 4 14 10 4 12 -6 14 -4 16 -3
~можу 3 5 5 4 7 -3
~можі 3 3 10 -2 16 7
~мок> 3 2 6 5 12 -4 13 8 14 -2 16 -3
~мом> 2 4
~мофо 13 7
~мпа> 8 15 10 -5 12 -2 16 -2
~міно 16 7
~мітт 7 -2 12 -2 14 16 16 -4
~мішу 5 2 7 2
~над> 4 6
~налі 13 -2 15 6
~нами 1 2 12 -2 15 3
~нас> 3 9 5 4 10 -5 16 -2
~нема 7 8 8 6 9 9 10 -2 11 -2 12 -4 13 -3 14 -3 15 -2
~нені 14 10 16 -3
~непр 7 4 14 5 16 -2
~нии> 3 -2 7 2 8 -3 10 6 12 -4 13 14 14 2 15 -2 16 -9
~ник> 7 -2 8 5 9 -2 11 4 12 -4 13 15 14 -2 16 -9
~нить 13 11 16 -3
~них> 6 -2 14 2
~нку> 12 -2 15 13 16 -3
~ння> 2 6 5 -2 7 -2 9 10 12 -2 13 -2 14 2 15 -2 16 -3
~нні> 5 -7 7 10
~нніи 8 2 12 5 16 -3
~ново 16 7
~нок> 7 -2 13 7
~ночі 1 -2 7 -2 12 -5 13 -2 15 20 16 -3
~ною> 5 6 7 -6
~ноі> 1 2 11 -2 16 2
~нула 7 21 8 -2 11 -2 13 -2 14 -2 16 -6
~нуло 1 2 10 2
~няют 10 2 13 -2 16 6
~няєт 6 -8 12 13
~ніи> 8 2 10 2 12 5 16 -4
~ніта 7 11 16 -3
~ніть 3 8 7 -2 8 -2 9 -2 10 -6 12 -8 13 21 14 -2 15 -2
~обак 3 3 7 -2 8 -2 9 -2 10 -2 12 -2 13 -2 14 -2 15 13 16 4
~обри 2 2
~ова> 12 4
~овер 1 3 3 3 4 7 7 -2 9 -2 10 8 12 -4 13 2 14 -3 15 -2 16 -9
~овин 5 2 7 4 8 -2 9 -2 12 -4 13 -3 14 -2 15 -2 16 16
~овка 11 4
~ово> 16 7
~овод 14 4
~овід 1 2 14 -2 16 3
~ога> 12 5
~оган 0 14 5 -3 7 5 9 -8 11 5 12 -2 13 -2 16 -4
~ого> 3 -5 7 -2 8 -2 9 -2 10 6 12 -3 13 -2 14 -2 16 15
~ода> 5 4 7 9 12 -2 16 -3
~одах 7 -2 8 -3 12 2 13 -2 14 17 15 -2 16 -4
~оди> 7 13 8 -2 9 8 12 -2 13 -2 16 -6
~одил 11 8
~один 3 24 10 -12 16 -3
~одит 5 -9 7 11 10 5 14 -3
~одом 4 2
~оду> 7 5 8 2 9 -6 11 2 12 -2
~одят 3 -2 10 6 12 8 13 -2 14 -3 16 -3
~оді> 14 2
~оже> 3 2 4 14 10 5 12 -5 14 -4 16 -3
~ожеж 1 -7 16 16
~ожу> 3 4 5 4 7 -3
~ожіт 3 3 10 -2 16 7
~озет 2 8 8 3 12 -2 16 -2
~озі> 8 -2 9 -2 12 24 13 -4 14 -2 16 -7
~оиле 9 2
~оли> 3 -2 7 5 8 5 9 -2 10 3 11 -3 12 -4 13 -4 14 -4 15 -2 16 14
~олов 0 2
~олод 7 10 9 -3 11 6 12 -2 16 -3
~омож 3 3 10 -2 16 7
~омоф 13 7
~ому> 3 -4 4 9 8 3 10 5 12 -2 16 -3
~она> 1 2 12 -2 14 7
~онит 13 11 16 -3
~оні> 1 2 4 -2 12 4
~опал 7 -2 9 13 12 -3 14 6 15 -2 16 -4
~опну 3 3 5 3 7 -3
~опом 3 3 10 -2 16 7
~ора> 9 2
~ори> 3 3 7 -3 8 -2 9 -2 12 -3 13 -2 14 -2 16 18
~орид 1 2 5 3 7 -4 8 10 14 -2 16 -2
~орит 8 2 11 7 14 -2
~орі> 1 -2 2 -2 5 6 7 -6 8 7 9 -3 10 -2 11 -2 12 15 13 7 15 -3 16 -12
~оріл 1 6 8 12 11 -3 12 -2 14 -2 16 -3
~осто 12 -3 13 -2 14 -2 16 14
~ось> 1 4 3 3 4 7 7 -2 8 -3 9 -2 10 -2 12 -4 13 -2 14 12 15 -2 16 -6
~отел 7 -2 9 17 12 -2 13 -2 16 -5
~оти> 2 7 8 -3
~отік 5 8 7 3 12 -4
~офар 12 20 13 -2 16 -4
~офон 13 7
~охи> 12 2 13 5 16 -2
~очі> 1 -2 7 -2 12 -5 13 -2 15 20 16 -3
~ошто 12 2 13 4
~оіть 5 -7 7 10 10 2
~пада 3 -2 8 9 10 4 12 -3 16 -3
~пала 2 7 4 -2 8 -3 12 4 16 -2
~пале 7 -2 8 -2 9 12 12 6 13 -2 14 -2 15 -2 16 -5
~парк 7 -2 8 -2 9 -2 12 2 13 -4 15 -2 16 15
~пах> 7 4 14 4 16 -2
~пахн 1 2
~пає> 2 2 9 2
~пере 2 15 5 3 7 -5 8 2 9 -3 11 -2 12 -4 13 -3 14 4 15 -2
~пить 12 5
~плав 5 4
~плит 1 3 4 -3 11 3 12 8 16 -3
~плят 5 2 12 7 15 -4
~пове 1 3 3 3 4 7 7 -2 9 -2 10 8 12 -4 13 2 14 -3 15 -2 16 -9
~повн 5 2 7 -3 14 9 16 -3
~пові 10 2
~пога 0 14 5 -3 7 5 9 -8 11 5 12 -2 13 -2 16 -4
~поже 1 -7 16 16
~помо 3 3 10 -2 16 7
~пост 8 3 11 -2
~потр 16 3
~пофа 12 20 13 -2 16 -4
~пошт 12 2 13 4
~прал 1 2 7 -3 11 8
~прац 9 2 10 3 16 -2
~приб 6 -2 14 11 16 -3
~пров 1 2 2 -3 4 3 14 2
~прос 12 -3 13 18 16 -7
~прот 5 8 7 3 12 -4
~під> 5 13 7 -10 12 -2 15 2
~підв 12 5 13 -2 14 4 16 -3
~підл 12 3
~підт 5 -2 7 5
~піді 6 7 7 -2 8 -2 12 7 13 -2 14 2 16 -3
~післ 5 -2 12 -2 13 -2 16 13
~раді 9 3
~рако 5 3 7 6 16 -3
~ралк 11 2
~раль 1 2 7 -4 11 7
~ран> 5 3 7 6 16 -2
~рана 5 3
~ранк 12 -2 15 13 16 -3
~рацю 9 2 10 3 16 -2
~рвав 4 5 12 -2
~рвал 5 8 7 -5
~рдит 10 -3 14 7
~реба 8 4 12 10 13 -2 16 -3
~рево 12 3
~реві 16 2
~реди 3 -4 10 4
~реи> 12 2 14 2
~рекр 5 4 7 -2
~рея> 9 7 15 -3
~реі> 9 4
~рива 3 2 7 2 10 -2 12 4
~ридо 1 2 5 3 7 -4 8 10 14 -2 16 -2
~рии> 2 2
~рила 12 12 16 -4
~рима 6 6 12 -7 13 -2 15 12 16 -2
~ринь 12 2 13 4
~рити 5 4 7 -2
~рить 8 2 11 6 14 -2
~рка> 1 -6 6 -7 11 13 12 8
~рмін 16 7
~рово 14 4
~розе 2 8 8 3 12 -2 16 -2
~рост 12 -3 13 18 16 -7
~роти 2 7 8 -3
~роті 5 8 7 3 12 -4
~рохи 12 2 13 5 16 -2
~рсі> 1 4 4 9 8 3 12 -2 16 -6
~ртир 0 11 6 15 7 -3 8 -2 9 -5 12 -9 16 -3
~руба 7 3
~руби 5 4 7 12 12 -2 13 -2 16 -5
~румо 2 4
~рху> 3 -2 7 -2 8 -2 9 -2 10 3 12 -3 13 -2 14 -3 15 23 16 -8
~рях> 12 -7 13 23 15 -2 16 -5
~ріла 1 3 8 12 11 -3 12 -2 16 -3
~рісн 7 21 8 -2 11 -2 13 -2 14 -2 16 -6
~ріщи 4 3 12 3
~ріє> 4 -2 7 -2 9 -2 11 2 12 22 13 -2 14 -4 16 -5
~світ 1 -3 8 16 9 -2 10 3 12 -2 13 -2 14 -2 16 -3
~сере 3 -4 10 4
~скло 4 10 6 -2 12 -2 14 2 16 -2
~скри 12 11 13 3 15 -4 16 -2
~сля> 5 -2 12 -2 13 -2 16 13
~смер 10 -3 14 7
~сміт 1 2 7 6 8 -2 9 -2 12 -3 13 -2 14 14 16 -6
~снул 7 21 8 -2 11 -2 13 -2 14 -2 16 -6
~соба 3 3 7 -2 8 -2 9 -2 10 -2 12 -2 13 -2 14 -2 15 13 16 4
~спал 2 2
~стел 4 2 7 -3 8 -2 9 -2 12 18 13 -2 15 -2 16 -6
~стоя 9 2
~стоі 5 -7 7 8 8 -2 12 -2 13 -2 14 -2 16 12
~стру 2 4
~стря 3 7 16 -2
~стін 2 3 4 9 7 -3 8 -5 9 -3 10 -2 11 -2 12 8 13 -4 14 13 15 -3 16 -9
~сусі 1 4 15 7 16 -3
~сход 3 -2 5 -6 7 6 8 -3 10 3 13 -2 14 13 15 -2 16 -4
~сіди 14 2 15 7 16 -2
~сіді 1 2 15 3 16 -2
~таза 7 2
~таре 1 -3 9 9 13 4 15 -3
~тел> 7 -2 9 18 12 -2 13 -2 16 -5
~теля 2 -3 4 4 7 -2 12 20 13 -2 14 -2 15 -2 16 -6
~телі 2 2 14 3
~тепл 9 3
~терм 9 4 16 7
~тече 5 5 11 3
~тижд 9 14 12 -2 16 -4
~тири 1 2 15 2
~тиру 0 14 1 -2 6 10 7 -2 9 -8 12 -5 16 -3
~тить 3 -2 10 6 11 7 16 -2
~тка> 2 6 4 -4 7 -2 8 3 12 10 14 -2 16 -3
~тки> 2 2
~тку> 7 -2 12 10 16 -3
~тла> 0 16 7 -2 8 7 9 -9 12 -2 16 -3
~тло> 1 -3 3 3 8 7 10 -3
~тому 4 11 10 2 12 -3 16 -3
~тось 3 5
~тоі> 12 -2 13 -2 16 14
~тоіт 5 -7 7 10 10 2
~треб 8 4 12 10 13 -2 16 -3
~трет 8 3
~трим 6 7
~трох 12 2 13 5 16 -2
~труб 5 6 7 12 8 -2 12 -2 13 -2 16 -5
~трум 2 4
~тряг 3 7 16 -2
~тріс 7 21 8 -2 11 -2 13 -2 14 -2 16 -6
~тріщ 4 3 12 3
~ття> 12 -2 14 15 16 -4
~ттєп 1 2 14 3
~тука 3 5 7 -2 12 -2 15 10 16 -3
~тчик 1 -4 8 2 13 4
~ться 8 -2 9 2 11 3 13 4 14 -3 16 -3
~тягн 1 -2 3 10 10 -5 11 6 14 2 16 -3
~тєпр 1 2 14 3
~тіка 5 -3 7 8
~тіна 4 13 7 -2 8 -2 9 -2 12 15 13 -2 14 -5 15 -2 16 -6
~тіни 2 5 7 -2 8 -4 12 -8 13 -2 14 22 16 -5
~уба> 7 3
~уби> 5 4 7 12 12 -2 13 -2 16 -5
~увач 5 2 7 2
~уде> 8 6 10 3 11 3 12 -2 16 -4
~уже> 3 21 10 -10 12 -4 15 3 16 -3
~ула> 7 21 8 -2 11 -2 13 -2 14 -2 16 -6
~уло> 1 2 10 2
~умом 2 4
~уніт 7 11 16 -3
~уся> 10 6 14 -3
~усід 1 4 15 7 16 -3
~уть> 0 12 5 -2 7 21 8 -3 9 -7 10 -2 11 -2 12 -5 13 -3 14 3 15 -2 16 -3
~ухні 4 -2 12 2
~фарб 12 21 13 -2 15 -2 16 -5
~фон> 13 7 16 -2
~фта> 3 35 7 -2 8 5 10 -18 12 -3 13 -2 14 -2 15 -3 16 -4
~фті> 1 2 3 2 10 4 14 2 16 -2
~хили 12 4
~хні> 4 -2 12 2
~ховк 11 4
~хода 3 -2 7 -3 8 -3 10 4 12 2 13 -2 14 15 15 -2 16 -4
~ходи 5 -9 7 10 10 7 14 -3
~ходо 4 2
~холо 7 10 9 -3 11 6 12 -2 16 -3
~хто> 12 -2 13 -2 14 2 16 11
~хтос 3 5
~хідн 7 -2 12 6 15 9 16 -4
~цює> 9 2 10 4 16 -3
~ція> 13 -2 15 6
~чик> 1 -4 8 2 13 4
~чиль 2 2 8 5 16 -2
~чиня 6 -6 12 9 14 -2 16 4
~чить 3 5 13 -2 15 4
~чка> 8 10 11 4 12 -2 16 -3
~чір> 1 2
~шина 1 2 7 -4 11 9
~шини 1 2 11 -2 13 -2 15 6
~шлан 5 3 7 -3
~шмат 4 2
~шов> 1 6 11 -5 12 -2 13 -2 16 11
~шост 3 6 7 -2 8 -2 9 -2 12 -3 13 -2 14 -2 16 11
~штов 12 2 13 4
~шува 5 2 7 2
~щито 2 4
~щить 1 -4 4 3 13 5
~щось 1 4 7 -2 8 -2 12 -3 13 -2 14 15 16 -5
~ьки> 4 3 12 -4 13 5
~ьник 8 4 11 6 16 -3
~ьно> 10 2
~ьні> 11 5
~ься> 8 -2 9 2 11 3 13 4 14 -3 16 -3
~ють> 3 -2 4 -2 5 3 7 -4 8 -4 9 -2 10 -2 11 -2 12 -7 13 -5 14 3 15 38 16 -11
~ютьс 13 7 14 -2 15 -2 16 2
~якую 8 -2 9 -2 12 -4 13 -3 14 -2 15 -2 16 21
~ять> 3 -2 7 -2 8 -2 10 4 12 10 13 -2 14 4 15 -3 16 -4
~яють 10 2 13 -2 16 6
~яєть 6 -8 12 13
~єпро 1 2 14 3
~єтьс 5 3 9 4 12 2 13 2 14 -2 16 -4
~ідва 12 5 13 -2 14 4 16 -3
~іде> 3 2 10 5
~іди> 14 2 15 7 16 -2
~ідкл 12 5 16 5
~ідкр 3 3 13 2
~ідло 12 3
~ідни 6 -2 14 2
~ідні 7 -2 12 7 13 -2 14 -2 15 10 16 -4
~ідпа 4 -2 12 5
~ідра 5 29 7 -2 8 -2 12 -7 13 -2 14 -2 16 -6
~ідті 5 -2 7 4
~ідчи 1 2 11 2 12 3 14 -2
~ідів 1 2 15 3 16 -2
~ідіз 6 7 7 -2 8 -2 12 7 13 -2 14 2 16 -3
~ізац 13 -2 15 6
~ізду 8 -2 12 12 14 -2 16 -2
~ізді 1 2 6 5 13 -2 14 4 16 -2
~ікає 5 -3 7 8
~ікна 1 3 12 2 15 3
~іла> 1 -3 8 12 12 -2 13 3 16 -3
~ілас 1 4 11 -3 12 6 16 -2
~ільн 7 2 10 2
~іля> 6 -2 8 7 10 -4 12 8 16 -3
~імна 5 10 6 -4 7 -2 12 3
~іни> 2 5 7 -2 8 -4 12 -8 13 -2 14 22 16 -5
~інов 16 7
~іні> 3 24 10 -12 12 3 14 -2 16 -3
~ірва 4 4 5 5 6 2 7 -4 12 -3 16 2
~іскр 11 3
~ісля 5 -2 12 -2 13 -2 16 13
~існу 7 21 8 -2 11 -2 13 -2 14 -2 16 -6
~ітаз 7 11 16 -3
~ітло 1 -3 3 3 8 7 10 -3
~іття 12 -2 14 15 16 -4
~іттє 1 2 14 3
~іть> 3 8 5 -6 6 -3 7 3 8 -3 9 -3 10 -4 11 -2 12 -8 13 16 14 9 15 -3
~іфт> 3 -6 7 -3 8 -3 9 -2 10 39 11 -2 12 -3 13 -3 14 -4 15 -2 16 -6
~іфта 3 35 7 -2 8 5 10 -18 12 -3 13 -2 14 -2 15 -3 16 -4
~іфті 1 2 3 2 10 4 14 2 16 -2
~ічил 2 2 8 5 16 -2
~ішув 5 2 7 2
~іщит 4 3
`;
