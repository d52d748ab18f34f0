/** Written by `npm run triage:train`. `model.ts` explains the numbers. */
export const WEIGHTS: string = `
!electricity 0 -5 1 -2 2 38 3 -2 4 -3 5 -3 7 -8 8 -3 10 3 11 4 12 -3 14 -4 15 -3 16 -4 17 -3
!electricity+above 6 7
!electricity+acute 2 -6 10 6
!electricity+ajar 8 -2 9 6 10 -4 16 4
!electricity+appliance 0 -3 2 -2 11 8 12 -2 13 6
!electricity+bare 2 8 10 -6 14 6
!electricity+basin 2 4 9 3
!electricity+beating 2 4 11 -2 12 -3 13 5
!electricity+blocked 2 4 9 -2
!electricity+broken 1 -3 2 3 6 -3 10 2 14 4 16 3 18 -2
!electricity+burn 1 -3 2 4
!electricity+burnt 1 -2 2 11 16 -2 18 -2
!electricity+cabin 2 -2 10 7 12 -3 13 5 18 -2
!electricity+ceiling 1 4 2 8 6 4 7 -5 9 -3 10 -4 14 -4
!electricity+cellar 1 2 2 2 6 -2 7 -4 9 -8 10 -2 12 3 18 15
!electricity+close 2 2
!electricity+cold 10 -2 11 10 13 -3
!electricity+denied 2 -4 10 -3 16 6
!electricity+dirt 1 -2 10 6 16 -2 18 -2
!electricity+door 1 4 2 -3 6 2 9 6 10 2 14 -3
!electricity+drip 2 6 9 -2 10 -2
!electricity+fall 2 7 4 -2 6 -6 10 4 11 -3 13 2 14 -3 15 5
!electricity+fire 2 -5 10 7
!electricity+fitting 1 6 2 -4 9 2 10 -2 14 3
!electricity+flood 2 8 7 -3 10 -3
!electricity+floor 9 3 14 -2
!electricity+flow 1 3 2 13 7 -2 10 -5 15 -3
!electricity+furniture 1 -4 2 4
!electricity+gas 0 -3 2 -2 11 10 12 -3 13 2
!electricity+gush 10 4 12 -2
!electricity+heater 0 -3 10 -2 11 12
!electricity+hedge 9 -4 16 10 18 -2
!electricity+help 2 -4 9 2 10 6 11 4 13 -3 18 -2
!electricity+hold 2 3 6 -2
!electricity+hot 0 -3 1 6 9 -2 11 7 13 -2
!electricity+injured 4 -2 11 -2 15 7
!electricity+key 1 -2 2 11 4 -2 9 5 11 -2
!electricity+lamp 1 2 2 11 7 -4 9 -6 10 3 11 3
!electricity+leak 2 6 7 -4
!electricity+leave 10 4 18 -2
!electricity+lift 2 -2 10 7 12 -3 13 5 18 -2
!electricity+lightning 2 7 18 -2
!electricity+lit 2 -4 9 -2 10 7
!electricity+little 9 3 10 2 14 -3
!electricity+loose 6 7 10 5 14 -2 16 -7
!electricity+lying 2 10 6 -2 10 -2 16 -2
!electricity+masonry 14 6 16 -6
!electricity+meter 2 -4 7 -4 9 8 10 -2 11 -3 12 2 15 -2 18 10
!electricity+much 1 3 2 5 7 -4 9 -4 10 3 12 4 14 -2 18 -2
!electricity+news 10 5 18 -2
!electricity+noise 1 3 2 -13 10 13
!electricity+not-open 2 -7 10 7
!electricity+not-work 10 4
!electricity+old 2 -4 10 -3 16 6
!electricity+open 2 10 6 -2 9 -2 10 -5 14 5 16 -5
!electricity+paper 0 -3 2 -9 10 12 11 6 18 -2
!electricity+person 2 4 6 -3 7 -2 10 3 11 7 13 2 16 -3 18 -5
!electricity+pest 2 2
!electricity+piece 2 3 6 -3
!electricity+pipe 0 -3 2 -3 11 13 13 -3
!electricity+power 0 -3 2 2 6 -2 9 -2 10 4 11 9 13 -3
!electricity+rain 2 5 15 -3
!electricity+room 0 -3 2 3 6 2 9 2 10 -4 11 10 14 -2
!electricity+routine 2 -10 9 3 10 10 13 4 14 -4
!electricity+shock 2 20 9 -3 10 -2 11 -2 13 -2 14 -2 15 -2
!electricity+smell 1 -2 2 11 10 -2 16 -2
!electricity+smoke 1 5 2 -2 10 -2
!electricity+socket 1 -6 2 26 7 -2 10 -6 11 -2 14 -2 18 -2
!electricity+soon 2 4 10 3
!electricity+spark 1 2 2 13 4 -2 6 2 9 -2 12 -3 13 4 14 -2 16 -2 18 -3
!electricity+street 2 11 6 -2 9 -5 10 -4 14 -2 16 6 18 3
!electricity+stuck 1 -2 2 6 6 -2 9 6 10 -2
!electricity+supposed 2 6 4 -2 11 -3 15 3 16 -2 18 4
!electricity+tobacco 14 6 16 -6
!electricity+touch 2 3 10 -2
!electricity+tree 6 -2 9 -2 10 5
!electricity+wall 2 18 10 -7 14 -3 16 -2
!electricity+water 2 5 7 -7 9 -5 10 5 13 -2 18 8
!electricity+way 2 5 4 -2 6 -5 10 6 11 -2 14 3 15 6 16 -8
!electricity+we 0 -3 1 -2 10 5 11 6 15 -2
!electricity+wet 2 3 9 3 14 -2
!electricity+wire 2 10 9 -2 10 3
!electricity+work 2 6
!electricity:0 0 -4 1 -7 2 28 6 -2 9 -3 10 -3 11 5 13 -3 14 3 15 -2 16 -3 18 -3
!electricity:1 0 -2 2 8 6 -2 7 -11 9 5 10 3 13 -3 17 -2 18 8
!electricity:2 2 14 6 -2 7 -2 8 -2 9 -2 10 6 11 -2 15 -2
!electricity:3 2 36 9 -6 10 -3 11 -3 13 -3 14 -3 15 -4 18 -3
!electricity:4 0 -2 1 4 2 18 3 -2 4 -3 5 -2 6 3 7 -2 9 -3 12 -4 13 5 14 -4 16 -3 17 -2 18 -4
!entrance 0 -3 1 -6 2 -2 3 3 4 -3 5 -3 6 -4 7 -4 8 15 11 -3 12 2 14 11 15 -8 16 4 18 3
!entrance+above 14 8 15 -6
!entrance+ajar 1 -2 3 -2 8 9 15 -4 16 -3 18 7
!entrance+alarm 8 -3 15 7
!entrance+appliance 8 -4 13 7
!entrance+basin 9 7
!entrance+beating 3 -3 14 7 15 -6 17 7 18 -4
!entrance+blocked 2 -3 8 7 10 3 14 -3
!entrance+broken 3 -2 6 -2 9 -3 14 9 15 -2 16 11 17 -2 18 -4
!entrance+calling 8 -2 17 4
!entrance+ceiling 14 7 15 -5
!entrance+cellar 5 3 8 -6 14 13 15 -2 18 -3
!entrance+close 8 3 9 -2 14 -2 16 5
!entrance+cold 8 -6 14 7
!entrance+crack 14 7 15 -5
!entrance+dirt 6 -2 8 -5 14 -3 16 11
!entrance+door 1 -2 2 -2 3 -2 8 2 12 3 14 9 15 -4 16 -2 18 5
!entrance+entrance 3 5 6 -2 8 10 9 -3 14 -2 15 -2 16 8 18 -4
!entrance+fall 17 3 18 -2
!entrance+fire 2 -3 8 4 10 3 14 -3 16 5 18 -3
!entrance+fitting 1 -2 8 2 14 9 15 -5
!entrance+flood 14 -2 16 7 18 -3
!entrance+flow 6 3 9 4 15 -2 16 -3 18 5
!entrance+furniture 14 -6 16 12 18 -3
!entrance+gas 14 7 18 -2
!entrance+help 6 4 8 2 9 -3 15 -2 16 -3 18 5
!entrance+intruder 1 -2 3 11 8 10 9 -3 14 -5 15 -7 16 -4 18 9
!entrance+key 1 -2 3 -3 8 -8 9 2 15 -2 17 4 18 15
!entrance+lamp 8 -4 10 15 14 -2 16 -2 18 -3
!entrance+leave 1 -2 14 6
!entrance+lift 8 -7 12 18 14 -6
!entrance+little 6 4 9 -3 15 -2 16 -3 18 6
!entrance+lock 5 -2 8 9 9 -3 14 2 15 -9 18 10
!entrance+loose 6 6 16 -3
!entrance+lying 16 4
!entrance+masonry 6 -7 8 14 14 -3 16 -3
!entrance+much 1 -2 6 3 8 4 9 -4 15 -2 16 2
!entrance+news 8 4 14 4 18 -3
!entrance+nobody 9 -2 15 -2 18 6
!entrance+noise 8 -3 9 -2 14 -2 16 2 17 10
!entrance+not-close 1 -2 5 -2 8 16 9 -2 10 -2 12 3 14 3 15 -2 16 -2 17 2 18 -3
!entrance+not-hold 8 6
!entrance+not-leave 8 5 14 -3
!entrance+not-open 8 6 14 -2
!entrance+not-work 8 2 9 -2 14 7 15 -3 18 5
!entrance+open 8 11 14 -5 16 -4
!entrance+paper 9 -2 14 5 16 6 18 -4
!entrance+past 14 6
!entrance+person 1 -2 3 -3 8 2 14 5 17 6 18 -3
!entrance+power 2 -4 10 4
!entrance+room 1 -2 5 -3 8 7 10 -2 12 -2 14 11 15 3 16 -3 18 -3
!entrance+routine 2 -3 8 -7 9 -2 14 12 15 5 16 3 18 -4
!entrance+socket 2 5 9 7 10 -4
!entrance+soon 2 -4 10 4
!entrance+street 9 -4 10 5 14 -4 15 11 18 -5
!entrance+stuck 9 7
!entrance+supposed 2 -4 10 4
!entrance+tree 6 6 16 -3
!entrance+vehicle 8 -9 9 -2 15 -9 16 10 18 13
!entrance+way 2 5 3 3 8 3 9 -2 10 -4 14 4 16 -2 17 2 18 -3
!entrance+we 5 2 6 2 8 7 9 -4 10 3 14 -5 15 -3
!entrance+weapon 3 5 18 -2
!entrance+wire 2 8 8 -2 10 -5
!entrance+work 8 3
!entrance:0 8 31 9 -2 14 -15 15 -2 16 -3 17 6 18 -2
!entrance:1 0 -2 1 -4 4 -2 5 -2 6 -2 7 -2 8 13 12 -2 13 -2 14 4 15 -9 16 -4 18 16
!entrance:2 1 -2 8 6 9 -3 14 7 16 -2
!entrance:3 0 -2 1 -2 3 8 6 -2 7 -2 9 -5 10 2 14 4 15 -3 16 13 17 -2 18 -5
!entrance:4 0 -2 1 -3 4 -2 5 -2 6 -2 7 -2 8 18 9 -3 10 -2 11 -2 12 5 13 2 14 10 15 -3 16 -2 17 -3 18 -4
!falling 0 -3 1 -3 2 -3 3 -2 5 -3 6 19 9 -2 10 -4 11 -2 12 -2 13 -2 15 -2 16 9 17 -3
!falling+above 2 -4 4 7 6 3 7 -2 9 4 10 -2 14 -11 16 7 18 6
!falling+ajar 8 3 14 -2
!falling+alarm 10 2
!falling+appliance 6 -3 13 7
!falling+assault 6 -4 16 5
!falling+basin 7 6 9 -6
!falling+beating 3 -2 6 -3 10 -3 12 2 14 -2 16 6 18 2
!falling+blocked 6 -4 9 6
!falling+broken 4 -2 6 10 8 5 9 -2 13 -2 14 -4 16 2 18 -2
!falling+burnt 6 -2 16 4
!falling+ceiling 1 2 6 9 7 8 14 -15 16 3
!falling+cellar 2 5 14 -3
!falling+close 2 2 6 -4 16 5
!falling+collapse 16 6
!falling+crack 6 2 14 4 18 -2
!falling+denied 6 -3 9 9 14 3 16 -4 18 -3
!falling+dirt 6 3 8 -2 14 -4 16 12 18 -2
!falling+door 6 3 14 -3 16 4
!falling+drip 7 4 9 -2
!falling+entrance 6 6 8 9 14 -7
!falling+fall 1 -2 4 4 6 11 14 -4 16 -5 17 -2 18 6
!falling+fire 6 -4 10 -4 14 8
!falling+fitting 6 2 14 7 16 -3
!falling+flood 6 -3 16 3
!falling+floor 1 5 6 -6 7 2 14 4 16 -3
!falling+flow 6 4 14 -4 16 -3 17 6
!falling+food 6 6 14 -5
!falling+gas 0 6 6 -5
!falling+gush 7 4 9 -4
!falling+hedge 6 -6 14 -2 16 9
!falling+help 4 -3 6 3 14 3 16 2 18 -3
!falling+hold 2 2 6 -2
!falling+hot 2 2 6 -2
!falling+ice 6 15 13 6 14 -2 16 -5 18 -2
!falling+injured 4 2 6 -5 14 4
!falling+key 14 -5 15 6
!falling+lamp 6 -3 18 5
!falling+lift 6 -3 12 4
!falling+little 6 -2 14 16 16 -6
!falling+lock 6 8 14 -5
!falling+loose 6 9 7 2 16 4 18 -2
!falling+lying 2 2 4 -3 14 -2 16 4
!falling+masonry 4 -2 7 -2 8 3 14 16 16 -2 18 -3
!falling+meter 6 -2 14 10 16 -6
!falling+move 0 6 14 -4 16 -3
!falling+much 3 4 6 7 7 4 9 -4 14 -6 16 4 17 -2 18 -2
!falling+news 6 -11 12 3 16 9
!falling+nobody 6 -5 14 4 16 6
!falling+noise 3 6 6 -2 7 3 9 -3 14 8 17 -5 18 -4
!falling+not-stop 6 -2 7 6 9 -2
!falling+not-work 6 7 13 -2
!falling+old 6 3 16 -3
!falling+open 2 2 3 4 6 -4 8 5 9 -2 14 2 18 -2
!falling+paper 16 3 18 -2
!falling+past 14 5 18 -4
!falling+person 3 2 4 -3 6 -4 14 4 18 5
!falling+pest 6 -5 16 6
!falling+piece 0 2 6 9 14 -9 16 2
!falling+pipe 0 6 6 -4 7 5 9 -3 14 -4
!falling+power 2 5 6 -2
!falling+railing 6 16 14 -2 15 2 16 -3 18 -2
!falling+room 1 4 6 -4 7 -4 14 15 16 -3
!falling+routine 6 -6 9 6 10 -4 15 4 16 -2 17 -4 18 9
!falling+smoke 1 6 6 -5
!falling+socket 2 2 6 -2
!falling+soon 6 5 10 2 14 -4
!falling+spark 2 -7 6 9
!falling+squeak 6 2 12 4 14 -3
!falling+street 0 2 14 6 16 -3 17 2 18 -2
!falling+stuck 2 5 6 -2
!falling+supposed 6 -2 14 5 16 -2
!falling+surface 6 -2 7 9 14 -6
!falling+tobacco 6 -2 14 9 16 -7
!falling+tree 3 2 4 -2 6 7 9 -3 10 -2 14 -2 16 7 17 -2
!falling+vehicle 6 2 9 7 14 2 16 -5 17 4 18 -5
!falling+wall 6 6 16 -3 18 -2
!falling+water 6 -6 7 19 14 -5 16 -6
!falling+way 4 -2 6 7 14 -6 16 8
!falling+we 6 -6 7 -2 14 -2 16 3 18 13
!falling+weapon 3 6 6 -5 16 3
!falling+wire 2 11 14 -5 16 -3
!falling+work 9 5 14 3 17 -4
!falling:0 1 -2 2 -2 4 4 5 -2 6 16 8 -2 10 -2 13 -2 14 -3 15 -2 16 -7 17 -2 18 8
!falling:1 0 -2 2 -3 3 -2 4 -2 5 -2 6 11 7 2 8 -2 10 -2 13 -2 14 5 16 7 18 -3
!falling:2 0 -2 4 -3 6 14 8 3 9 -3 10 -2 14 5 16 -6 17 -2
!falling:3 6 8 14 -9 16 4
!falling:4 6 15 7 -2 15 4 16 -3 18 -2
!falling:5 1 -2 6 23 7 -2 8 -2 10 -2 13 9 14 -3 16 -7 18 -2
!falling:6 3 -2 6 11 10 3 14 -8
!fire 0 -2 1 38 2 -3 3 -3 4 -4 5 -4 6 -5 7 -6 8 -2 9 -3 10 -2 11 -3 12 -3 13 -3 15 -2 17 -3 18 10
!fire+above 1 5 6 -4 10 -3 14 5 16 8 18 -6
!fire+acute 1 2 4 -2
!fire+ajar 2 -4 10 4
!fire+alarm 1 8 15 3 17 -3 18 -2
!fire+appliance 1 13 18 -5
!fire+basin 1 -3 9 10 18 -5
!fire+battery 0 -3 15 12 18 -4
!fire+beating 10 -5 18 5
!fire+blocked 1 -6 2 -3 10 3 14 3 17 5
!fire+broken 0 3 1 -10 2 2 8 3 10 2 13 5 16 3 18 -6
!fire+burn 1 14 5 -2 10 2 13 4 14 -2 16 -4 18 -2
!fire+burnt 2 3 16 -4 18 6
!fire+cabin 1 8 12 -4 18 -2
!fire+ceiling 1 11 2 -5 6 -5 14 -4 18 5
!fire+cellar 1 19 9 -2 15 3 16 -2 18 -8
!fire+close 1 7
!fire+collapse 1 3
!fire+denied 1 -3 13 6 18 -3
!fire+dirt 1 8 2 2 16 -5 18 2
!fire+door 1 13 2 -3 9 -2 10 2 14 -2 15 -2 16 2 17 -2 18 -2
!fire+entrance 1 2 8 3 14 4 16 3 18 -10
!fire+fall 1 4 6 -4 14 11 16 -4 18 -3
!fire+fire 1 14 2 -3 4 -2 5 -2 6 -3 7 -4 9 -2 10 -2 14 2 16 -2 18 9
!fire+fitting 1 9 14 -2
!fire+flood 1 -7 7 -5 12 4 16 4 18 6
!fire+floor 1 3 6 -4 7 -3 12 6 14 2
!fire+flow 1 5 2 -5 11 4 13 -3 14 -2 16 8 18 -4
!fire+food 1 -5 10 -2 13 8 14 5 18 -3
!fire+furniture 1 7 2 3 9 -2 14 -2 18 -3
!fire+gas 1 -10 12 -2 13 9 15 4
!fire+gush 9 5 18 -5
!fire+heater 0 5 1 -4 11 5 18 -2
!fire+hedge 1 9 16 -2 18 -2
!fire+help 1 -2 10 -5 11 4 16 7
!fire+hot 1 4 2 -2
!fire+ill 0 3 1 2
!fire+intruder 8 4 14 -3 15 6 16 -2 18 -2
!fire+key 9 -2 16 -2 18 4
!fire+lamp 1 4 2 -4 10 3 18 2
!fire+leak 1 -3 9 5
!fire+leave 1 2
!fire+lift 1 7 7 -3 18 -2
!fire+little 1 -9 2 -2 9 3 13 4 18 8
!fire+loose 1 6 6 -7 14 2
!fire+lying 10 -5 14 6
!fire+masonry 6 2 14 3 18 -4
!fire+monoxide 0 5 1 -2 15 -2
!fire+much 1 11 2 -3 9 2 10 5 18 -10
!fire+news 1 7 15 -2 17 -2
!fire+nobody 1 -11 15 4 16 4 18 6
!fire+noise 1 5 2 -2 14 2 15 -2 17 2
!fire+not-leave 1 6 5 -4
!fire+not-open 1 7 9 -2 15 2 16 -3 18 -2
!fire+not-stop 0 4
!fire+not-work 1 2 7 -3 12 6 16 -2
!fire+old 1 10 18 -5
!fire+open 1 3 9 -2 10 -5 14 6 15 5 16 4 17 4 18 -12
!fire+paper 1 -6 9 -2 14 -2 16 3 18 10
!fire+past 1 -18 11 3 14 14 16 5 18 7
!fire+person 1 13 6 -4 10 -6 14 -2 15 -4 16 10 17 -3
!fire+power 2 -4 10 4
!fire+ringing 1 8 15 4 17 -3 18 -2
!fire+room 1 13 6 -4 11 2 15 -3 16 5 18 -3
!fire+routine 1 -20 2 -3 13 3 15 4 16 2 17 5 18 12
!fire+safety 16 5 18 -2
!fire+smell 1 19 2 3 13 -6 16 -7 18 -2
!fire+smoke 1 9 2 -2 6 -3 10 -3 13 -4 14 -3 15 -2 16 9 18 6
!fire+socket 1 -12 2 16 16 -2
!fire+soon 2 -4 10 4
!fire+spark 1 2 2 2 16 -2
!fire+stop 1 -2 12 -2 18 6
!fire+street 0 -2 1 5 6 -4 14 3 15 6 16 -2 18 -3
!fire+stuck 1 -4 10 6
!fire+supposed 0 2 1 -8 2 -3 9 3 10 2 14 3 18 4
!fire+surface 1 -2 14 6 16 -2
!fire+threat 18 2
!fire+tobacco 1 -15 16 22 18 -3
!fire+tree 1 -6 10 6
!fire+vehicle 1 3 15 2 18 5
!fire+wall 14 9 16 -3 18 -4
!fire+way 1 6 6 -4 14 7 16 5 18 -5
!fire+we 1 12 2 2 5 -3 8 2 9 2 12 -2 13 -3 14 -3 16 -4 17 -4 18 5
!fire+wire 1 4 2 -4
!fire+work 0 -3 1 6 13 -4 15 4 18 -3
!fire:0 1 20 2 -4 3 -2 4 -2 5 -2 6 -4 7 -5 9 -2 10 -3 13 -2 14 4 15 -2 16 -2 18 12
!fire:1 0 -3 1 27 3 -2 4 -3 5 -3 6 -4 7 -2 8 -2 9 -2 11 -2 12 -2 14 -6 15 -3 16 5 17 -2 18 4
!fire:2 0 -2 1 14 2 7 15 -2 16 -7
!fire:3 1 5 2 -4 4 -2 7 -2 9 4 10 2 11 2 13 3 15 -2 16 4 18 -9
!fire:4 1 13 15 5 17 -4 18 -4
!gas 0 33 1 -6 2 -2 4 -2 5 -2 6 -3 7 -5 8 -2 10 -3 11 -6 12 -2 13 -2 14 -3 18 8
!gas+above 0 5 11 -3 14 -2 16 5 18 -3
!gas+alarm 0 2 1 -2 15 4 18 -2
!gas+appliance 0 2 1 -2 11 5
!gas+assault 0 -4 3 5
!gas+basin 0 -4 9 5
!gas+battery 0 -3 15 5 18 -2
!gas+beating 14 -4 18 6
!gas+broken 0 7 7 -2 13 -2 18 3
!gas+burnt 0 4
!gas+ceiling 0 -2 16 2 17 6 18 -6
!gas+cellar 0 15 17 -2 18 -5
!gas+close 0 3 13 -3
!gas+cold 0 -2 11 7 13 -3
!gas+dirt 0 5 16 -4
!gas+door 0 -2 11 2
!gas+fall 6 -3 11 2 14 4
!gas+fire 0 8 1 -6
!gas+fitting 9 3 14 2 18 -3
!gas+floor 9 3 14 -2
!gas+gas 0 10 1 -2 7 -3 9 -2 11 -3 18 8
!gas+gush 0 11 7 -5 18 -5
!gas+heater 0 7 1 -4 11 -8 18 13
!gas+help 9 -2 11 2 13 -3 14 -2 16 3 18 6
!gas+hiss 0 6 11 -3
!gas+hot 11 8 13 -3
!gas+ill 0 11 1 -4 9 3 11 -4
!gas+lamp 0 -3 10 5
!gas+leak 0 16 11 -5 13 -5 14 -2 18 -2
!gas+little 9 3 14 -2
!gas+loose 18 3
!gas+lying 0 4 7 -4
!gas+masonry 6 -3 18 5
!gas+meter 0 -3 6 -2 13 3 17 3
!gas+monoxide 0 15 1 -3 15 -2 18 -2
!gas+move 0 -6 9 6
!gas+much 0 8 11 -3 13 2 16 -4
!gas+news 0 2 9 -2 14 -4 18 5
!gas+nobody 6 -3 14 4 18 -2
!gas+noise 0 4 17 4 18 -6
!gas+not-open 0 -6 18 6
!gas+not-stop 0 11 13 -2 18 -2
!gas+old 18 3
!gas+open 3 4 18 -2
!gas+paper 0 -3 11 7 14 -2 16 5 18 -2
!gas+past 14 -2 16 6 18 -3
!gas+person 0 12 1 -3 9 -3 11 2 13 -3 17 3 18 -5
!gas+pest 14 -2 16 6 18 -3
!gas+pipe 0 5 3 3 9 -4 11 6 13 -3 18 -2
!gas+power 0 -3 11 11 13 -3
!gas+ringing 0 9 1 -3 15 3 18 -2
!gas+rise 0 2
!gas+room 0 -9 6 -2 11 -2 16 -2 17 2 18 19
!gas+routine 0 -7 9 4 13 2 14 -2 16 3 17 2
!gas+smell 0 9 7 -2 9 2 13 4 16 -4 18 -3
!gas+soon 0 -4 3 5
!gas+street 0 2 14 -4 15 4 16 -4 18 4
!gas+stuck 0 3 16 -3
!gas+sulphur 0 7 16 -3
!gas+supposed 0 6 1 -4
!gas+tobacco 0 -6 16 8 18 -2
!gas+tree 0 3 16 -3
!gas+vehicle 14 -4 18 6
!gas+wall 6 -3 14 4
!gas+water 0 5 7 -4 11 4 13 -3
!gas+way 0 -2 3 2 7 -3 10 4 14 2 18 -3
!gas+we 0 8 1 -2 6 -2 11 2 13 -2 17 2 18 -3
!gas+weapon 0 3 9 -2
!gas+wet 9 3 14 -2
!gas+work 0 -9 13 10 15 4 18 -2
!gas:0 0 27 7 -4 9 -2 11 -2 13 6 16 -10 18 -5
!gas:1 0 16 1 -3 2 -2 6 -2 7 -4 9 -2 11 -5 13 -3 18 12
!gas:2 0 6 1 -3 9 -4 11 4 13 -4 14 -3 15 3 16 3 18 5
!gas:3 0 19 7 -2 11 -6 18 -3
!gas:4 0 12 1 -5 9 6 11 -7 16 2
!gas:5 0 26 1 -5 15 -3 18 -3
!medical 2 -6 4 38 5 -3 6 -4 7 -4 8 -3 9 -2 10 -2 11 -5 12 -3 15 -2 17 -5 18 4
!medical+above 18 6
!medical+acute 0 -2 2 -4 4 18 6 -2 18 4
!medical+appliance 4 -3 13 10 15 -5
!medical+basin 4 -2 9 6 18 -4
!medical+beating 3 6 4 -5 12 8 14 4 16 -3 17 -6 18 -2
!medical+blocked 4 -7 14 -2 18 10
!medical+broken 4 -9 14 4 16 6
!medical+calling 3 4 4 3 5 3 18 -5
!medical+cellar 1 2 18 3
!medical+cold 9 4 18 -4
!medical+collapse 4 8 13 4 16 -2 18 -3
!medical+dirt 1 -2 4 5 14 -3 16 2 18 5
!medical+door 4 2 13 4 16 -2 18 4
!medical+fall 4 14 7 -2 11 -2 14 -4 16 -3 17 3
!medical+fitting 4 -6 14 5 18 4
!medical+flood 16 4 18 -3
!medical+floor 4 -5 12 8 16 2 18 -2
!medical+flow 4 6 7 -2 9 5 17 -2 18 -4
!medical+food 12 -3 18 5
!medical+heater 0 13 4 -9 11 -3
!medical+hedge 4 -3 16 8 18 -2
!medical+help 3 4 5 3 14 -3 16 6 17 -6
!medical+injured 4 2 6 -2 7 -2 11 -2 14 3 18 7
!medical+inside 14 -2 16 -2 18 5
!medical+key 4 -2 11 -2 15 7
!medical+lamp 2 -6 10 10 18 -2
!medical+lifeless 0 9 4 10 5 -2 11 -3 12 -2 16 -4 18 -2
!medical+lift 4 -5 5 7 12 5 18 -2
!medical+little 9 4 18 -4
!medical+lock 9 -5 15 8 18 -2
!medical+lying 4 14 14 -4
!medical+masonry 4 4 14 -4 16 9 18 -4
!medical+move 4 2
!medical+much 4 9 12 -2 13 4 14 4 15 -2 16 -2 17 -2 18 -4
!medical+news 2 -6 4 4 5 2 9 3 10 6 12 -2 18 -3
!medical+noise 4 4 17 -2
!medical+not-breathe 0 -2 1 9 4 7 14 -2 16 2 18 -3
!medical+not-move 4 5 16 -2
!medical+not-rise 4 7
!medical+not-work 4 8 13 4 15 -4
!medical+old 14 -2 16 6 18 -3
!medical+open 9 7 16 2 18 -5
!medical+paper 2 -4 4 -16 9 2 10 3 12 3 13 3 14 9 18 8
!medical+past 4 -7 18 9
!medical+person 0 2 1 -3 4 19 6 -2 7 -2 9 -3 10 -2 11 -2 17 -3
!medical+pipe 4 -5 9 8 18 -2
!medical+railing 14 5 16 -3
!medical+room 4 14 5 -4 13 4 14 -2 15 -4 18 -2
!medical+routine 4 -10 12 7 18 6
!medical+safety 12 -3 18 5
!medical+smell 4 -4 16 6
!medical+smoke 1 2 4 -2
!medical+soon 4 -5 9 8 18 -2
!medical+spark 2 -6 4 -2 10 5 11 -2 15 7
!medical+street 4 -8 14 2 16 -2 18 12
!medical+stuck 1 7 4 -5 16 3 18 -3
!medical+supposed 4 -11 11 -2 13 2 14 5 17 3 18 5
!medical+surface 14 3 16 3 18 -4
!medical+tobacco 16 4 18 -3
!medical+tree 14 14 18 -6
!medical+vehicle 4 -12 14 -3 16 -2 18 20
!medical+wall 4 6 14 4 16 -4 17 -2
!medical+water 4 -3 9 3 13 5 18 -3
!medical+way 1 8 2 -5 4 -4 10 4 11 -2 14 -3 16 3
!medical+we 0 7 4 -5 11 -2 12 3 14 -2 18 8
!medical+weapon 9 4 18 -4
!medical:0 0 7 1 9 3 -2 4 23 5 -3 6 -2 7 -2 9 -2 10 -3 11 -5 12 -3 13 -2 14 -4 15 -2 16 -3 17 -2 18 -5
!medical:1 0 -2 1 -2 2 -5 3 -2 4 25 5 -2 6 -2 7 -2 8 -2 11 -2 12 -2 13 -2 17 -2 18 4
!medical:2 0 -2 1 -2 2 -2 4 8 5 -2 6 -2 7 -3 11 -3 14 3 18 8
!medical:3 4 13 14 -6 16 5
!medical:4 4 15 9 -2 13 7 14 -3 16 -3 18 -4
!medical:5 3 6 4 8 5 6 12 -2 17 -9
!trapped 0 -2 4 -2 5 33 6 -2 7 -2 9 -3 10 -3 12 -10 14 -3 15 -4 17 -2 18 6
!trapped+above 5 2
!trapped+basin 5 12 9 -3
!trapped+broken 5 5 15 -4
!trapped+burn 1 6 5 -4 18 -2
!trapped+burst 5 7 9 -2
!trapped+cabin 5 16 10 -2 12 -12 16 3
!trapped+calling 5 4 12 -2
!trapped+cellar 5 4 14 4 18 -4
!trapped+close 5 5 15 -3
!trapped+dirt 5 9 16 -2 18 -4
!trapped+door 5 8 12 3 14 -4 18 -3
!trapped+fall 5 12 12 -2 14 -2 18 -3
!trapped+fire 18 2
!trapped+fitting 5 10 14 -2 18 -3
!trapped+help 5 3
!trapped+inside 5 -2 12 6
!trapped+key 5 5 15 -4
!trapped+lamp 5 -4 10 -3 12 9
!trapped+leave 5 -6 16 6
!trapped+lift 5 20 10 -2 12 -8 18 -2
!trapped+little 18 2
!trapped+lock 5 5 8 3 18 -2
!trapped+masonry 5 -5 14 8 18 -2
!trapped+much 5 -3 15 -2 18 6
!trapped+nobody 5 -11 12 13
!trapped+noise 5 3 12 -2
!trapped+not-close 8 5 14 -3
!trapped+not-leave 1 2 5 7 10 -2 14 -5 15 -2 18 11
!trapped+not-move 5 8 10 -2 12 -5
!trapped+not-open 5 7
!trapped+not-work 5 -5 12 -5 18 13
!trapped+open 5 -4 12 5
!trapped+paper 5 -8 18 8
!trapped+past 5 -7 12 12
!trapped+person 5 19 12 -9 14 3 18 -4
!trapped+room 5 8 8 3 18 -4
!trapped+routine 5 -6 14 7
!trapped+smell 5 -6 16 7
!trapped+stuck 5 9 12 2 14 2 18 -3
!trapped+threat 18 2
!trapped+trapped 5 14 12 -2 15 -3 16 -2 18 2
!trapped+vehicle 5 -5 18 14
!trapped+way 5 -7 18 13
!trapped+we 1 2 5 4 15 -2
!trapped:0 1 -2 4 -2 5 24 7 -2 9 -3 12 -4 15 -5 16 -3 18 2
!trapped:1 1 3 4 -2 5 10 7 -2 9 -2 10 -3 12 -2 14 -7 15 -3 16 -2 17 -2 18 17
!trapped:2 5 11 10 -2 12 5 14 -2 18 -2
!trapped:3 5 -2 8 -2 14 10 18 -3
!trapped:4 5 12 12 -2
!trapped:5 5 -2 10 -3 12 7 16 3
!trapped:6 5 4 14 -2
!violence 0 -3 1 -3 2 -2 3 28 4 -6 5 -3 6 -9 8 -3 9 -3 11 -2 14 -5 17 3 18 11
!violence+above 3 -3 6 -4 10 -4 14 -3 16 8 17 5
!violence+ajar 3 -3 17 9 18 -4
!violence+appliance 3 -3 12 -3 13 9
!violence+assault 0 -3 3 23 5 -2 6 -3 7 -2 10 -2 14 -2 16 -2
!violence+basin 3 -3 9 3 13 3 18 -4
!violence+beating 1 -2 3 2 4 -5 5 -2 9 -2 10 -2 13 2 14 -2 16 -2 17 8 18 8
!violence+blocked 3 -5 10 8 14 -2 18 5
!violence+broken 3 -2 6 6 14 -4
!violence+burst 3 -6 7 2 9 7 18 -2
!violence+cabin 3 -5 12 -4 13 6 18 6
!violence+calling 3 15 17 -13
!violence+cellar 3 6 7 4 9 -6
!violence+close 3 3 14 2 17 -2
!violence+cold 3 2 9 3 18 -4
!violence+crack 6 4 14 -3
!violence+dirt 3 12 16 -4 18 -6
!violence+door 3 -2 17 13 18 -7
!violence+entrance 3 11 6 -5 17 -2
!violence+fall 3 9 10 -4 14 -4 16 2 17 -2
!violence+fire 10 -5 18 5
!violence+fitting 14 4
!violence+flood 7 2
!violence+floor 3 -7 4 -4 12 7 17 6
!violence+flow 3 5 7 6 9 -3 18 -6
!violence+gas 3 3 9 -2 12 -3 13 6
!violence+gush 7 -4 17 10 18 -4
!violence+hedge 6 -10 16 10
!violence+help 3 18 4 -2 7 -5 10 -3 14 2 16 -2 17 3 18 -4
!violence+hotWater 3 -6 9 8 18 -2
!violence+injured 4 -4 9 3 12 8 14 4 16 -3 18 -5
!violence+intruder 3 6 8 -2 18 -2
!violence+key 3 -5 15 5 17 8 18 -7
!violence+lamp 10 4 18 4
!violence+leak 0 3 9 -2
!violence+lift 3 -3 4 -4 5 -2 12 4 13 5 18 3
!violence+little 9 4 18 -4
!violence+loose 3 -3 14 -3 16 9 18 -2
!violence+lying 3 4 6 -5 16 5
!violence+masonry 3 -2 7 11 10 -3 16 -2
!violence+move 3 -3 18 5
!violence+much 6 3 7 -2 16 -4 17 5 18 3
!violence+news 3 -7 6 -8 9 2 16 7 18 5
!violence+nobody 3 6 16 -2 18 -3
!violence+noise 16 -3 17 -6 18 12
!violence+old 3 -4 7 11 10 -3 18 2
!violence+open 0 -3 3 7 10 7 16 -3 17 -2 18 -2
!violence+paper 3 -6 4 -4 9 3 12 7 14 5 15 3 16 -3 17 -2
!violence+person 1 -2 3 18 4 -5 5 -2 6 -5 10 -2 14 -2 16 -3 17 2 18 3
!violence+pest 6 -5 16 6
!violence+pipe 3 4 7 2 9 -2
!violence+railing 14 5 16 -3
!violence+rain 7 6 9 -6
!violence+ringing 3 7
!violence+room 17 -6 18 11
!violence+routine 0 2 3 -6 4 -4 9 -2 10 -4 12 7 17 -3 18 12
!violence+soon 0 -3 3 2 6 6 14 -4
!violence+spark 12 -3 13 6
!violence+street 3 7 7 6 9 -6 18 -3
!violence+stuck 3 -3 18 3
!violence+surface 3 -2 7 10 10 -3 14 5 16 -4 17 -2
!violence+threat 3 10 13 2 16 -2 17 -2
!violence+tree 3 5 6 -6 16 4
!violence+vehicle 3 10 17 -2 18 -6
!violence+wall 3 -4 7 -3 14 5 16 -4 17 15 18 -4
!violence+water 7 2 9 -3 17 8 18 -6
!violence+way 0 -2 3 8 6 -3 10 5 16 3 17 -4
!violence+we 3 10 4 -4 5 -2 6 2 7 -4 9 2 10 -4 12 4 16 -3 18 2
!violence+weapon 3 13 6 -5 16 -2 17 -4 18 7
!violence:0 0 -3 3 30 5 -2 6 -3 9 -3 10 -2 12 -2 14 -2 16 -2 17 -2
!violence:1 3 17 6 -8 16 -2 17 -6 18 8
!violence:2 0 -2 1 -3 2 -2 3 8 4 -6 5 -3 6 -2 8 -2 9 -2 11 -2 13 2 14 -4 16 -2 17 9 18 10
!water 0 -3 1 -6 3 -3 4 -3 5 -3 6 -5 7 24 8 -3 9 11 10 -3 11 -4 12 -2 13 -3 15 -2 16 -2 18 7
!water+above 9 4
!water+acute 16 4 18 -3
!water+alarm 7 -5 9 -3 10 -3 15 4 17 10
!water+appliance 4 -3 7 6
!water+assault 7 6 9 -6
!water+basin 1 -2 7 14 9 3 14 -2 18 -3
!water+battery 7 -5 15 8
!water+beating 7 2 9 -3 17 9 18 -4
!water+blocked 1 -3 7 -5 9 15 13 -2
!water+broken 6 3 7 13 9 -5 14 -7 16 2 17 4 18 -3
!water+burst 7 12 9 -6 11 -3 14 9
!water+cabin 7 -3 9 -2 10 3 12 2 16 6 18 -2
!water+calling 15 -4 17 6
!water+ceiling 1 3 2 9 6 -3 7 9 9 -13 10 -3 14 7 18 -2
!water+cellar 7 11 9 -8 12 2
!water+close 7 -2 9 -2 14 6 15 -3 17 4 18 -3
!water+cold 7 -15 9 13 11 4 14 -2 16 5
!water+collapse 4 -3 13 5
!water+dirt 6 -2 7 -8 9 10 16 9 18 -3
!water+door 4 -3 7 6 9 -5 13 6
!water+drip 7 -3 9 6
!water+entrance 6 4 9 -2 14 -2 16 3 18 -3
!water+fall 6 -5 7 10 9 -3 14 5 18 -3
!water+fire 1 -9 7 -5 9 7 11 3 12 3 16 3
!water+fitting 7 -3 9 10 14 -2 18 -3
!water+flood 0 -2 1 -4 4 -2 6 -2 7 11 9 7 10 -3 13 -2 15 -2 16 2 17 -2 18 3
!water+floor 1 -2 7 3 9 -4 12 4 13 -2 14 -2 16 10
!water+flow 2 -3 4 2 7 18 9 -15 14 -3 16 -4 17 8
!water+food 7 3 14 6 18 -3
!water+furniture 14 -2 16 7 18 -3
!water+gas 0 8 1 -2 7 -4 9 8 11 4 12 -2 13 -2 14 -2 18 -6
!water+gush 0 3 7 10 14 -3 16 -2 18 3
!water+heater 7 19 9 -2 11 -2 14 -3 16 -4 18 -2
!water+hedge 7 -8 9 20 16 -4 18 -3
!water+help 2 -4 6 2 7 -2 9 -4 14 6 15 -3 16 -3 17 6 18 6
!water+hot 7 -4 9 4 11 4 13 -3
!water+hotWater 7 5 9 -2
!water+injured 4 7 7 -2 17 -2
!water+inside 7 -2 16 5
!water+intruder 9 -2 15 -2 18 7
!water+lamp 1 4 2 7 7 -9 9 -5 10 7 12 -2
!water+leak 1 -2 2 9 9 2 14 -2
!water+leave 7 3 9 -10 11 4 18 5
!water+lift 1 -2 9 -5 10 2 12 7 16 4 18 -2
!water+lit 2 -4 9 -2 10 7
!water+little 1 -2 6 2 7 -11 9 16 14 -3 16 -2 18 2
!water+lock 9 -2 15 -2 18 7
!water+loose 6 2 7 11 9 4 14 -6 16 -9
!water+lying 0 4 6 -2 7 -3 9 -3 16 5
!water+masonry 14 2 16 -6 17 5
!water+meter 7 -2 9 7 12 4 14 4 16 -6 18 -5
!water+move 7 9 9 -2 18 -3
!water+much 1 -2 7 5 9 7 11 -3
!water+news 4 3 7 11 9 -9 11 -3 14 2 17 -2
!water+nobody 7 3 9 -4 15 -2 18 6
!water+noise 4 4 7 5 9 -4 11 -3 17 2
!water+not-close 7 12 9 -10
!water+not-move 7 4 14 -2
!water+not-open 7 5 9 -3
!water+not-stop 7 10 9 -9
!water+not-work 1 -2 7 -6 9 4 10 2 11 -3 12 6 15 -2 18 5
!water+old 9 -6 14 10
!water+open 7 -4 9 2 14 3 16 3 17 2
!water+paper 4 -2 7 -8 9 -2 11 2 13 2 14 -3 15 3 16 8 17 2 18 2
!water+past 6 -2 7 -19 9 9 11 4 14 10 18 5
!water+person 2 -2 7 4 10 2 14 -3 17 8 18 -8
!water+pipe 7 11 9 -6 11 -2 13 -2 14 10 18 2
!water+power 11 5 13 -4
!water+rain 2 5 7 -7 9 12 14 -3 16 -3
!water+room 2 -2 7 19 9 -4 13 -2 14 -4 17 -2 18 6
!water+routine 7 -5 9 13 11 -3 14 7 16 2 18 -11
!water+safety 7 -5 9 5
!water+sewage 7 7 9 -4 14 -4 16 7
!water+smell 0 3 7 2 9 -3 16 -2
!water+smoke 1 7 2 -6
!water+socket 2 8 7 -3 10 -3
!water+spill 7 13 9 -11 14 -2 18 5
!water+squeak 7 -4 9 11 17 -2
!water+stop 1 -2 7 -4 9 6 12 -2 18 4
!water+street 7 -7 9 26 14 -2 16 -4 18 -7
!water+stuck 7 8 9 -3 14 -3 16 5 18 -4
!water+supposed 1 -3 9 16 14 -2 16 -2 18 -3
!water+surface 9 -4 14 7
!water+tobacco 7 -2 9 -3 14 5 16 2
!water+tree 2 -4 9 -10 10 2 13 2 14 6 17 2 18 8
!water+vehicle 1 -3 7 5 9 2 10 -3 14 -5 15 -3 17 7 18 5
!water+wall 9 -3 14 8
!water+water 4 -2 6 -2 7 4 9 4 11 -2 16 -2 18 4
!water+way 2 -2 6 -3 7 5 9 15 12 -2 16 -10 17 7 18 -3
!water+we 1 -2 6 2 7 3 16 -4 17 3 18 3
!water+wet 7 7 9 7 11 -2 14 4 16 -3 18 -5
!water+wire 2 2
!water+work 7 -9 9 11
!water:0 0 -3 1 -6 3 -2 4 -2 5 -2 6 -3 7 20 8 -2 9 4 10 -4 11 -2 13 -3 15 -3 16 2 17 -3 18 9
!water:1 0 4 2 -2 3 -2 6 -2 7 17 9 -3 12 -2 14 -4 15 -2 16 -2 17 2 18 3
!water:2 0 -2 2 -2 5 -2 6 -2 7 17 9 -6 10 -2 11 -4 12 -2 14 11 16 2 17 -2
!water:3 7 8 9 -7
!water:4 0 2 7 10 9 -19 12 -2 14 -3 17 4 18 12
!water:5 0 -2 1 -4 3 -2 5 -2 7 3 8 -2 9 11 14 -2 16 -4 17 4 18 3
!water:6 0 -2 2 5 6 -4 7 18 10 -2 11 -3 12 -2 13 -2 16 -2 17 4 18 -3
=above 0 -2 3 -4 4 2 6 22 8 -3 9 -6 11 -6 13 -5 14 11 15 -8 16 6 17 -5 18 -3
=acute 0 -2 1 -2 2 -4 3 -2 4 22 5 -2 6 -2 7 -2 11 -2 12 -2 13 -2 17 -2 18 4
=ajar 0 -2 1 -3 3 -3 5 -2 6 -2 7 -2 8 30 10 -4 11 -2 12 -2 13 -2 15 -6 18 2
=alarm 1 4 2 -2 4 -2 5 7 6 -2 7 -7 8 -3 9 -6 10 -6 11 -2 12 -3 13 -2 14 -6 15 39 16 -5 17 17 18 -21
=appliance 0 9 2 25 3 -4 4 -5 5 -5 6 -5 8 -4 9 -13 11 -7 12 -6 13 84 14 -15 15 -7 16 -6 17 -8 18 -35
=assault 0 -3 3 28 5 -2 6 -3 7 -2 9 -2 10 -2 12 -2 14 -2 16 -2
=bare 2 11 10 -8 14 7
=basin 0 -5 1 -5 3 -2 6 -3 7 10 8 -2 9 62 10 -6 11 -4 12 -3 13 -2 14 -6 15 -5 16 -4 17 -4 18 -22
=battery 0 -3 7 -6 9 -2 14 -2 15 30 16 -2 17 -2 18 -9
=beating 0 -2 1 -3 3 13 4 -6 5 -3 7 9 8 -2 9 -3 11 -3 14 -2 15 -4 16 -4 17 13 18 -2
=blocked 1 -6 3 -3 4 -6 5 -3 6 -4 9 24 10 6 11 6 12 4 14 -8 15 5 16 -5 18 -8
=breathe 0 4 1 18 4 20 5 -2 7 -2 9 6 10 -2 14 -3 15 -2 16 -12 17 -2 18 -15
=broken 1 -8 2 -3 3 -4 4 -3 5 -3 6 -2 7 4 8 9 9 10 10 6 11 -3 12 2 13 -2 14 20 16 2 17 -6 18 -18
=burn 0 -2 1 19 5 -3 10 2 13 5 14 -3 15 -2 16 -4
=burnt 1 23 2 7 6 -3 9 -3 10 10 11 -4 12 -2 14 -3 15 -2 16 -10 18 -7
=burst 0 -2 1 -2 2 -3 3 -4 4 -2 5 2 6 12 7 10 8 -2 9 6 10 -4 11 -6 12 -3 13 -2 14 9 15 -3 16 -2 17 -3
=cabin 0 -2 2 -2 3 -3 4 -2 5 2 6 -2 7 -3 9 -3 11 -3 12 4 15 -3 16 10 18 7
=calling 0 -2 1 -2 2 -2 3 6 5 10 6 -2 7 -2 8 -2 9 13 10 -4 11 -3 12 -5 13 -2 14 -7 15 -5 16 -5 17 40 18 -25
=ceiling 0 -3 2 3 3 -2 4 -3 5 -4 6 19 7 11 8 -2 9 -12 10 -4 11 -4 12 -3 14 34 15 -6 17 -2 18 -23
=cellar 0 3 2 -4 3 -2 5 -2 6 -5 7 23 8 -5 9 -4 10 8 11 -7 12 -3 13 -3 14 7 15 -4 16 10 17 -7 18 -7
=close 0 -2 2 -3 3 -2 4 -2 5 8 6 -5 7 -5 8 6 9 3 10 3 11 -3 12 -2 13 -4 15 9 16 -6 17 3
=cold 0 -2 1 -2 2 -2 5 4 6 -2 7 -13 8 -5 10 -5 11 52 12 -3 13 5 14 -3 15 -3 17 -3 18 -17
=collapse 2 -2 4 4 5 -2 6 -4 7 -2 9 -3 10 -3 11 -2 13 5 14 9 15 -3 16 3 17 -2 18 3
=crack 2 -2 7 -2 8 -2 9 -3 10 -3 11 -2 13 7 14 38 15 -6 16 -4 17 -2 18 -15
=denied 0 -2 1 -4 2 -4 3 -2 4 -2 5 -4 6 -4 7 -3 8 -2 10 2 11 2 12 4 13 6 14 -7 15 -6 17 3 18 22
=dirt 0 -2 1 14 2 -3 5 -2 6 -5 7 -8 8 -4 10 -7 11 -3 12 -3 14 -9 15 -6 16 71 17 -5 18 -25
=door 0 -5 1 13 2 -5 3 2 4 -3 5 15 7 -4 9 -9 10 -6 11 -3 14 15 15 2 17 6 18 -14
=drip 2 3 7 -5 9 26 10 -3 11 7 14 -4 15 -2 16 -2 17 -2 18 -9
=entrance 0 -3 1 -4 2 -3 3 5 4 -3 5 -4 6 5 7 -4 8 15 9 -8 10 -2 11 -4 12 -3 13 -4 14 14 15 5 16 3 17 2 18 -7
=fall 0 3 1 -4 4 9 6 9 7 3 9 -4 11 -3 12 -3 14 10 15 -3 16 -4 17 -4 18 -6
=fire 1 18 2 -4 3 -2 4 -2 5 -2 6 -3 7 -5 9 -2 10 -3 13 -2 14 3 15 -2 16 -2 18 11
=fitting 0 -3 1 10 2 -5 3 -3 4 2 5 7 6 -2 7 -5 8 -3 9 -3 10 -6 11 -4 12 -5 14 36 15 3 18 -19
=flood 0 -2 1 -6 3 -2 4 -2 5 -2 6 -3 7 15 8 -2 9 9 10 -3 13 -3 15 -2 16 3 17 -3 18 3
=floor 0 -2 1 -2 2 -2 3 -4 7 2 8 -2 9 -6 10 -6 11 -3 12 8 13 -2 14 15 15 6 16 4 17 5 18 -12
=flow 0 -2 2 3 5 -2 7 13 8 -2 9 21 10 -5 12 -3 14 -7 15 -5 16 -4 17 4 18 -9
=food 1 -5 2 -2 4 -2 5 4 6 2 7 3 9 -3 10 -4 11 -2 13 4 14 -2 15 7 16 -4 17 -2 18 11
=furniture 0 -2 1 29 4 -3 5 -2 6 -2 7 -2 9 -4 10 -3 11 -2 12 -2 13 -2 14 4 15 -2 16 18 17 -2 18 -21
=gas 0 18 1 -6 2 -3 4 -2 5 -2 6 -3 7 -3 8 -2 9 -4 10 -2 12 -4 13 5 14 -4 15 -3 17 -2 18 18
=gush 0 3 3 -2 6 -2 7 14 9 -2 12 -2 14 -3 15 -2 16 -2 17 2 18 3
=heater 0 14 1 -5 2 -4 3 -2 4 -6 5 -3 6 -3 7 5 8 -2 9 -10 10 -7 11 86 12 -3 14 -11 15 -5 16 -9 17 -6 18 -31
=hedge 1 5 2 -2 4 -3 6 -3 7 -5 9 2 10 -8 14 -2 15 -2 16 38 17 -2 18 -9
=help 0 -2 1 -4 2 -5 3 4 4 2 6 -3 7 -6 8 -2 10 4 11 8 13 -3 14 4 15 -2 16 -3 17 -3 18 12
=hiss 0 49 7 -2 9 -5 10 -2 11 -2 13 -9 14 -3 15 -2 16 -3 17 -2 18 -11
=hold 1 -2 4 -2 5 3 6 30 9 -3 10 -4 11 -2 12 -2 14 -8 15 -3 16 -5 17 -3 18 4
=hot 0 -2 1 21 2 -2 5 -2 6 -2 7 -4 9 4 10 3 11 7 12 -2 13 5 14 -9 15 -3 16 -6 18 -4
=hotWater 0 -2 1 -2 2 -2 3 -4 4 -2 5 -3 6 -3 8 -2 9 24 10 -4 11 58 12 -3 13 -3 14 -7 15 -4 16 -4 17 -3 18 -34
=ice 1 -2 6 20 10 -2 13 8 14 -3 16 -6 18 -2
=ill 0 18 1 2 7 -2 11 -5 18 -4
=injured 0 -2 1 -2 2 -2 3 -2 4 15 5 -2 6 -4 7 -2 11 2 14 -2 16 2 18 4
=inside 0 -2 1 -3 2 2 5 24 6 -3 7 -4 9 12 10 -3 11 -3 12 2 14 -7 15 -3 17 -3 18 -7
=intruder 0 -2 1 -3 2 -2 3 10 4 -2 5 -2 6 -2 7 -2 8 11 9 -7 10 -3 11 -2 12 -3 13 -2 14 -8 15 28 16 11 17 -2 18 -17
=key 0 -3 1 -4 2 3 3 -4 4 -4 5 -3 6 -4 7 -4 9 -4 11 -2 12 -4 13 -4 14 -14 15 86 16 -8 17 -4 18 -25
=lamp 0 -3 1 -2 2 8 3 -2 4 -3 5 -4 6 -5 7 -7 8 -4 9 -9 10 66 11 7 13 3 14 -6 15 -5 16 -4 17 -5 18 -25
=leak 0 9 1 -4 2 6 5 -2 6 -3 7 2 9 35 10 -4 11 -2 12 -2 14 -2 15 -3 16 -3 17 -3 18 -23
=leave 1 -3 2 -2 4 -2 5 26 6 -2 8 -2 9 -9 10 6 11 7 12 -3 13 -2 14 -3 15 -3 16 -2 17 -2 18 -3
=lifeless 0 11 1 -2 4 15 5 -2 11 -4 12 -3 16 -6 18 -2
=lift 0 -3 1 -3 2 -4 3 -3 4 -5 5 28 6 -4 7 -4 8 -5 9 -8 10 -4 11 -5 12 72 13 -3 14 -10 15 -6 17 -6 18 -26
=lightning 2 11 18 -3
=lit 2 -6 9 -3 10 40 11 -2 13 6 14 -3 15 -2 16 -3 18 -18
=little 0 -2 1 -7 2 -2 4 -2 5 -3 6 5 7 -6 8 -3 9 10 10 10 11 2 13 2 14 8 15 9 16 -8 17 -3 18 -11
=lock 0 -2 1 -3 2 -2 3 -2 4 -2 7 -3 8 26 9 -10 10 -3 11 -3 12 -3 13 -2 14 -4 15 24 16 -5 17 -2 18 -4
=loose 0 -3 1 -3 2 -3 3 -3 4 -3 5 3 6 21 8 -3 9 7 10 -5 11 -3 13 -3 14 22 15 -4 17 -3 18 -16
=lying 1 -2 2 12 4 17 5 -3 6 -3 7 -4 8 -2 9 -5 10 -8 11 -3 12 -3 13 -3 14 -6 15 -4 16 31 17 -4 18 -7
=masonry 0 -3 1 -2 2 -3 3 -3 4 -2 5 -5 6 30 7 -3 9 -5 10 -5 11 -4 12 -2 13 4 14 25 15 -4 16 2 17 -3 18 -17
=meter 0 10 2 -3 6 -3 7 -4 9 3 10 2 11 -5 14 -2 15 -3 18 7
=monoxide 0 21 1 -4 15 -3 18 -3
=move 0 -3 1 -2 3 -2 7 3 9 -3 11 -2 14 -2 16 -5 18 17
=much 0 -2 1 6 3 -2 5 -3 7 4 9 4 10 -4 11 -4 13 -3 14 -2 15 -4 16 3 17 4 18 6
=news 3 -6 7 2 9 -3 11 -4 13 -2 15 -2 16 2 17 -5 18 19
=noWater 1 -2 2 -2 5 -3 6 -2 7 -4 9 71 10 -4 11 -4 12 -2 13 3 14 -7 15 -3 16 -6 17 -3 18 -29
=nobody 0 -2 1 -9 2 -2 4 -2 5 -5 6 -6 9 4 10 -2 11 -3 12 13 13 -2 16 8 17 -3 18 14
=noise 0 -2 1 -3 2 -9 3 -2 4 -2 5 -3 6 -4 7 -3 9 -8 10 -2 11 -2 14 -9 15 -5 16 -6 17 83 18 -23
=not-breathe 0 -2 1 11 4 10 9 -2 10 -2 14 -3 16 3 18 -3
=not-close 0 -2 1 -4 2 -2 3 -2 4 -2 5 -3 6 -2 7 2 8 19 9 -8 10 -3 11 -3 12 2 13 2 14 21 15 -4 16 -5 18 -6
=not-hold 8 26 10 -3 12 5 14 -3 15 -3 16 -4 18 -7
=not-leave 1 2 5 9 9 -2 10 -2 12 -2 14 -6 15 -3 16 -2 18 15
=not-move 4 4 5 11 7 2 9 -2 10 -4 12 9 13 -2 14 -6 16 -4
=not-open 0 -6 2 -5 5 13 6 -2 9 -9 10 -3 11 -2 12 -4 14 4 15 9 17 -2 18 5
=not-rise 4 55 5 -2 7 -3 9 -10 10 -3 12 -2 14 -5 15 -3 16 -3 17 -2 18 -14
=not-stop 0 10 1 -2 6 -3 7 27 9 -7 10 -2 13 -2 14 -4 15 -2 16 -2 18 -8
=not-work 0 -3 1 -4 2 -4 3 -2 4 15 7 -6 8 -2 10 27 12 6 13 8 14 -9 15 -2 16 -7 17 -5 18 -10
=old 0 -2 1 5 2 -3 3 -3 4 -2 5 5 6 4 7 3 9 2 10 -7 11 -2 12 -6 13 -2 14 -8 16 15 18 3
=open 0 -2 1 3 4 -3 5 -5 6 -4 8 8 9 -3 10 -3 11 -2 13 -3 15 -4 16 22 17 -2
=paper 0 -5 1 -5 2 -6 3 -4 4 -9 5 -5 6 -4 7 -2 8 -3 10 2 11 4 12 -2 13 -2 14 4 16 4 17 -3 18 34
=past 0 -2 1 -12 2 -2 4 -4 5 -5 6 -2 7 -17 8 -2 9 12 10 -3 12 8 13 -2 14 17 15 -3 17 -2 18 18
=person 2 -3 3 2 4 12 5 5 6 -4 7 -3 8 -4 9 -6 10 -6 11 -2 13 -4 14 -9 15 -4 17 10 18 13
=pest 6 -8 7 -2 9 -3 10 -2 14 -7 15 -2 16 48 18 -17
=piece 1 -2 6 24 7 -2 9 -3 10 -3 15 -2 16 2 17 -2 18 -6
=pipe 0 12 1 -3 2 -4 4 -5 5 -3 6 -4 7 16 8 -2 9 31 12 -3 13 -4 15 -4 16 -6 17 -5 18 -15
=power 0 -5 1 -3 4 -2 5 -2 6 -4 7 -2 8 -2 9 -7 10 63 11 5 12 -2 14 -9 15 -4 17 -3 18 -23
=railing 0 -2 1 -2 3 -2 4 -2 5 -2 6 12 7 -2 8 -2 9 -4 10 -2 11 -2 14 40 15 -3 16 -7 18 -17
=rain 2 7 6 -3 7 8 9 14 10 -3 13 2 15 -4 16 -4 18 -8
=ringing 0 7 1 5 2 -2 3 4 4 9 5 5 6 -2 7 -3 9 -3 11 -3 12 -6 13 4 14 -5 16 -5 17 13 18 -19
=rise 0 3 11 -2
=room 0 -2 1 3 2 -4 3 2 5 2 6 -2 7 8 8 3 9 -3 10 4 11 5 12 -3 13 -3 14 -3 16 -3 17 -2
=routine 0 -6 1 -10 2 -5 3 -4 4 -5 5 -5 6 -5 7 -6 8 -5 9 9 10 9 12 8 14 5 15 8 16 -2 18 16
=safety 0 -2 1 -2 2 -2 4 -2 5 -3 6 -2 7 -4 9 -3 10 -5 11 -2 12 -7 13 -2 14 8 15 41 16 -2 18 -7
=sewage 0 -2 1 -2 5 -2 6 -2 7 14 9 28 10 -2 11 -2 13 -2 14 -6 15 -2 17 -3 18 -12
=shock 2 29 9 -5 10 -3 11 -3 13 -3 14 -2 15 -3 18 -2
=smell 0 27 1 2 3 -2 4 -3 5 -4 6 -3 7 -4 8 -2 9 7 10 -7 12 -5 14 -10 15 -4 16 32 17 -4 18 -19
=smoke 0 -2 1 14 2 -2 4 -2 6 -4 10 -4 12 -2 13 -4 14 -4 15 -2 16 11 18 8
=socket 0 -2 1 -8 2 24 3 -2 4 -2 5 -3 6 -4 7 -4 8 -2 9 -3 10 59 11 -5 12 -3 13 -9 14 -10 15 -5 16 10 17 -3 18 -28
=soon 2 3 4 -5 5 -2 6 18 7 2 9 4 10 3 11 -2 13 -2 14 -9 16 -5 17 -2
=spark 1 3 2 17 3 -2 4 -3 6 2 9 -2 12 -4 13 4 14 -3 16 -3 18 -4
=spill 7 16 9 -14 14 -2 18 7
=squeak 0 -2 1 -3 2 -3 3 -2 4 -2 5 -2 6 3 7 -5 8 -4 9 -2 10 16 11 -4 12 10 13 7 14 27 15 -10 16 -7 17 13 18 -30
=stop 1 -3 7 -4 9 6 10 -2 12 -3 14 -2 16 6 18 7
=street 0 -2 1 -3 2 2 5 -4 6 2 7 -8 8 4 9 4 10 8 11 -5 12 -5 13 -4 14 35 15 -3 17 -5 18 -15
=stuck 0 -2 1 -3 3 -2 4 -2 5 8 8 -2 10 4 11 -3 13 4 14 12 16 -6 17 -5 18 2
=sulphur 0 10 9 -2 14 -4 16 14 17 -2 18 -6
=supposed 0 3 1 -8 2 15 4 -7 5 -2 6 -3 8 -2 9 5 11 -5 12 -2 13 -3 15 4 16 -3 18 9
=surface 0 -2 2 -2 3 -2 4 -2 5 -2 6 -5 7 -2 8 -2 9 -7 10 -6 11 -3 12 -2 14 60 15 -4 16 8 17 -4 18 -25
=threat 0 -2 1 -2 3 33 5 -3 7 -2 9 -3 10 -4 11 -2 12 -2 14 -6 15 -3 16 -5 17 -4 18 9
=tobacco 0 7 1 -10 5 -2 6 2 7 -3 9 -4 10 -6 12 -3 15 -2 16 40 17 6 18 -18
=touch 2 29 10 -4 13 -12 18 -6
=trapped 5 20 7 -2 9 -2 12 -3 15 -4 16 -2 18 2
=tree 0 -2 1 -2 2 -4 4 -3 6 6 7 -3 8 -2 9 -7 10 -6 11 -4 12 -3 13 -2 14 12 15 -3 16 22 17 -3 18 5
=vehicle 0 -3 1 -4 2 -3 4 -7 5 -4 8 -6 9 -5 10 11 11 -3 12 -3 13 -3 15 22 17 5 18 6
=wall 0 -3 1 2 2 5 3 -4 5 -4 6 15 7 10 8 -2 9 -8 10 -7 11 -4 13 -4 14 30 15 -5 16 16 18 -35
=water 1 -3 2 -2 3 -2 4 -3 5 -3 6 -3 7 12 8 -2 9 43 10 -4 11 -2 12 -3 14 -7 15 -3 16 -4 17 -2 18 -11
=way 0 -5 1 16 2 3 3 2 4 -5 5 -6 6 5 7 -4 10 3 11 -6 12 -2 13 -3 14 4 15 -4 16 19 17 -4 18 -15
=we 1 2 4 -4 5 11 7 7 9 -2 10 -6 12 -4 13 -6 14 -9 15 -2 16 -3 18 19
=weapon 3 20 6 -6 7 -2 10 -3 12 -2 13 11 14 -5 16 -4 17 -6 18 5
=wet 0 -2 6 -2 7 20 9 4 10 -3 11 -3 12 -2 13 -2 14 18 15 -2 16 8 17 -3 18 -24
=wire 0 -2 1 -2 2 29 3 -2 4 -2 5 -3 6 -5 7 -3 8 -2 9 -5 10 40 11 -4 12 -2 13 -3 14 -5 15 -4 16 2 17 -3 18 -25
=work 0 -6 2 2 5 -3 6 -3 7 -3 8 5 9 3 10 7 11 -3 12 4 14 10 15 -2 16 -6 17 -9 18 6
above+acute 4 -5 18 7
above+appliance 6 7 13 -5
above+assault 6 -4 16 5
above+bare 2 10
above+beating 3 -3 6 8 14 6 15 -8 17 6 18 -2
above+blocked 6 -4 9 6
above+broken 6 5 13 -4 14 9 16 -5 18 -2
above+burn 1 4
above+burnt 6 -3 10 4 16 3
above+burst 6 20 14 -5 18 -4
above+cabin 12 11 18 -8
above+ceiling 7 -2 14 2
above+cellar 14 -4 16 -5 18 13
above+close 1 -2 5 23 9 -2 11 -4 14 9 18 -16
above+cold 5 24 11 -5 14 -3 16 -2 18 -5
above+crack 6 9 14 -6
above+denied 6 -3 9 7 10 2 14 -3 18 2
above+dirt 4 -3 6 -3 14 17 16 3 18 -5
above+door 1 -9 4 -2 5 4 8 -2 14 12 16 13 18 -8
above+entrance 6 -3 8 2 14 -2 16 4
above+fall 4 14 6 -6 7 -2 9 3 14 -5 16 -6 18 11
above+fire 1 24 6 -2 16 -2 18 -14
above+fitting 6 3 14 4 15 -6
above+flood 7 -7 9 8
above+floor 3 -4 14 7 17 10 18 -6
above+flow 1 3 7 2 9 4
above+food 6 4 7 4 14 -4
above+gas 14 -2 16 6 18 -3
above+gush 7 4
above+heater 0 8 11 -5
above+hedge 6 -5 14 -4 16 16 18 -4
above+help 14 -3 16 5 18 -3
above+hold 6 30 14 -3 16 -2 18 -12
above+ice 6 7 16 -5
above+ill 0 5 11 -3
above+injured 4 6
above+inside 5 -3 18 6
above+lamp 10 16 14 -2 18 -6
above+leak 6 -2 7 12 9 -8 14 12 18 -6
above+lift 5 -2 12 20 18 -11
above+lightning 2 2
above+little 6 28 9 -8 10 -2 14 8 15 -2 16 -2 18 -12
above+lock 14 7 15 -6
above+loose 2 -4 6 24 10 -2 14 -16 16 13 18 -2
above+lying 6 -5 16 6
above+masonry 1 -2 6 25 9 -2 10 -2 12 -2 13 -2 14 9 15 -2 16 -2 18 -14
above+much 1 22 2 -2 4 5 6 -2 14 -2 16 -5 18 -6
above+noise 14 5 18 -4
above+not-close 8 -3 14 5
above+not-open 7 -5 9 4 14 16 16 -8 18 -3
above+open 1 11 2 -2 5 -2 6 9 10 -2 14 -5 16 -8 18 8
above+paper 4 -2 6 -3 9 -2 14 -4 16 13 18 5
above+past 1 -2 14 3 16 5 18 -2
above+person 1 -8 2 -2 3 -2 4 -4 6 -7 10 2 12 4 16 12 18 14
above+pest 6 -6 9 -2 14 -4 16 36 18 -16
above+piece 6 20 14 3 16 -3 18 -13
above+power 10 2
above+railing 6 16 14 -7 16 -3
above+rain 6 -2 7 9 9 -6 14 9 18 -4
above+ringing 10 15 18 -6
above+room 1 -5 2 -2 6 -2 7 21 9 -2 14 -2 16 4 18 -4
above+routine 6 -3 9 5 14 5 15 -2 16 2 18 -4
above+safety 1 4
above+smoke 1 -14 16 17 18 -2
above+socket 10 2
above+soon 2 6 10 4 18 -3
above+spark 2 2
above+street 2 9 6 5 7 -4 14 6 18 -6
above+stuck 14 14 18 -8
above+supposed 2 6 7 6 16 -2
above+surface 14 3
above+tobacco 1 -2 6 -2 14 -5 16 25 18 -7
above+trapped 5 3 18 -2
above+tree 6 8 14 -5 16 9 18 -6
above+vehicle 9 4 14 5 15 -6
above+wall 6 24 14 -10 16 -2 18 -3
above+water 6 3 9 5 18 -4
above+way 6 7 10 4 14 -4 16 -2
above+we 0 3 4 -2 5 2 6 17 7 -2 9 -4 10 -2 11 -3 14 -4 18 -2
above+wet 7 4
above+wire 2 -4 6 9 9 -2 10 23 16 -5 18 -10
above+work 1 -2 6 -5 9 6 14 12 18 -5
acute+basin 4 -2 9 3
acute+blocked 4 -7 14 -2 18 10
acute+cellar 1 4 4 -4 18 3
acute+dirt 16 4 18 -3
acute+door 4 4
acute+flood 16 4 18 -3
acute+flow 4 -2 9 3
acute+lamp 2 -6 10 6
acute+much 1 2
acute+not-breathe 1 -2 4 8
acute+open 4 2
acute+paper 2 -5 4 -11 10 4 14 8 18 7
acute+past 4 -12 18 16
acute+person 1 -2 4 16 14 -3
acute+pipe 4 -5 9 8 18 -2
acute+room 4 10 9 2 14 -2 18 -3
acute+routine 4 -9 18 12
acute+smoke 1 2 4 -2
acute+spark 2 -6 10 6
acute+street 4 -7 14 -2 18 10
acute+stuck 16 4 18 -3
acute+tree 14 14 18 -6
acute+vehicle 4 -16 14 -2 18 20
acute+way 2 -6 4 3 10 6
acute+we 4 8 18 -3
ajar+basin 9 7
ajar+beating 3 -3 17 9 18 -4
ajar+blocked 2 -5 8 10 10 5 14 -3 18 -2
ajar+broken 8 5 14 -3
ajar+ceiling 8 -2 14 10 15 -7
ajar+cellar 8 -9 14 23 15 -3 18 -4
ajar+crack 14 7 15 -5
ajar+denied 2 -4 10 -3 16 6
ajar+door 1 -2 2 -2 3 -3 5 -2 14 9 15 -4 16 -2 17 5 18 5
ajar+entrance 8 18 14 -6 16 -2
ajar+fall 8 2
ajar+fire 2 -6 10 7
ajar+flow 9 7
ajar+key 1 -2 3 -3 8 -9 9 4 15 -2 17 4 18 17
ajar+lamp 10 2
ajar+lock 8 12 14 -3 15 -3 18 -2
ajar+lying 2 2
ajar+masonry 8 3 14 -2
ajar+much 8 5 14 -3
ajar+not-close 8 3
ajar+not-open 8 11 14 -3 18 -2
ajar+not-work 8 2
ajar+old 2 -4 10 -3 16 6
ajar+open 8 5 14 -3 16 -2
ajar+person 3 -3 17 9 18 -4
ajar+power 2 -4 10 4
ajar+routine 2 -6 10 7
ajar+socket 9 7 10 -8 16 7
ajar+soon 2 -4 10 4
ajar+street 8 -2 9 -6 14 -4 15 18 18 -3
ajar+stuck 1 -2 9 10
ajar+supposed 2 -4 10 4
ajar+vehicle 10 -2 14 -4 15 -2 16 -2 18 18
ajar+way 2 11 8 12 10 -7 14 -5 16 -2 18 -2
ajar+we 2 -5 10 -4 16 9
ajar+wire 2 7 8 -3 10 -7 16 5
alarm+battery 0 -2 1 -8 7 -5 15 27 18 -4
alarm+broken 10 2
alarm+cabin 5 20 12 -12 16 -2 18 -2
alarm+calling 9 -2 15 -7 17 18 18 -3
alarm+close 9 -2 15 -5 17 9
alarm+door 1 6 15 -3 17 -2
alarm+food 15 10 18 -6
alarm+gas 0 -2 15 5 18 -2
alarm+help 9 -2 10 -3 17 7
alarm+ill 15 3 18 -2
alarm+intruder 8 -3 15 7
alarm+lamp 12 13 13 -2 15 -2
alarm+lift 5 14 10 -8 12 5 15 -2 16 -2 17 -2 18 -2
alarm+lock 8 -3 15 7
alarm+masonry 10 2
alarm+monoxide 0 10 1 -5 15 -3
alarm+much 7 -5 9 -2 10 3 13 -2 15 5 17 5
alarm+news 1 5 15 -2 17 -2
alarm+nobody 1 -6 15 9
alarm+noise 1 5 15 -2 17 -2
alarm+not-work 10 9 13 -3
alarm+paper 7 -5 9 -2 15 5 17 5
alarm+person 1 8 5 14 10 -2 12 -9 15 8 16 -2 17 -4 18 -7
alarm+ringing 0 2 1 8 15 7 17 -4 18 -3
alarm+room 1 10 8 -3 14 -2 15 10 18 -5
alarm+routine 8 -5 9 -3 10 -3 14 -4 15 39 17 -2 18 -15
alarm+street 0 -3 10 2 15 5 18 -2
alarm+supposed 15 14 18 -9
alarm+tree 9 -2 10 -3 17 7
alarm+vehicle 8 -2 9 -3 10 -4 14 -2 15 -5 17 30 18 -6
alarm+water 7 -5 9 -3 10 -3 15 4 17 10
alarm+way 10 -2 14 -4 15 22 16 -5 18 -4
alarm+we 15 2 18 -2
alarm+work 0 -4 15 8 18 -3
appliance+basin 2 8 3 -3 7 -3 9 -5 13 11 18 -2
appliance+beating 3 -3 12 -5 13 11
appliance+blocked 7 -5 9 9 13 5 14 -2
appliance+broken 0 8 1 -9 6 3 10 -2 11 -2 13 17 14 -11
appliance+burn 1 -3 13 14 18 -2
appliance+burnt 2 5 10 -2
appliance+cabin 12 -4 13 11
appliance+ceiling 13 16 14 -3 18 -2
appliance+cellar 1 3 7 -2 9 -3 10 -2 13 19 14 -3 16 -2 18 -4
appliance+close 0 3
appliance+cold 2 -2 9 -4 10 -2 11 -6 13 30 14 -2 16 -2 17 -2 18 -5
appliance+collapse 4 -5 13 15 18 -3
appliance+crack 10 -2 13 21 14 -5 18 -6
appliance+denied 1 -4 13 22 16 -4 18 -6
appliance+dirt 13 16 16 -5 18 -4
appliance+door 4 -2 5 -2 8 -6 9 -2 13 30 14 -5 18 -3
appliance+drip 7 -2 9 3
appliance+fall 2 -3 13 25 14 -3 15 -4 18 -5
appliance+fire 0 2 1 10 18 -5
appliance+fitting 13 22 14 -13 18 -2
appliance+flood 7 13 13 -6
appliance+floor 7 -2 9 5 10 -6 13 5
appliance+flow 1 7 2 -2 9 -2 13 13 18 -6
appliance+food 1 -12 13 12
appliance+gas 1 -7 2 -2 9 -2 10 -2 11 9 12 -3 13 21 18 -5
appliance+heater 0 -3 11 -7 13 19
appliance+help 9 -2 11 3 13 2
appliance+hiss 0 31 9 -2 13 -13 14 -2 18 -4
appliance+hot 1 -2 5 -2 9 -2 10 -2 11 2 12 -2 13 25 16 -2 17 -2 18 -6
appliance+ice 6 -10 13 16
appliance+injured 13 5 15 -5
appliance+inside 2 9 5 -2 13 3 14 -2 18 -3
appliance+lamp 10 -20 13 32 18 -3
appliance+leak 0 14 7 -3 9 -3 11 -5 13 6 14 -2
appliance+lift 12 -4 13 11
appliance+lit 10 -11 13 13
appliance+little 1 -4 9 -2 13 16 14 -2 18 -2
appliance+loose 6 4
appliance+masonry 10 -2 13 15 14 -4 18 -2
appliance+meter 0 -6 13 6
appliance+much 4 -3 13 6
appliance+noWater 9 -5 13 12 14 -2
appliance+noise 1 2 13 24 17 -17 18 -2
appliance+not-close 8 -6 13 20 14 -3 18 -3
appliance+not-open 5 -3 13 14 18 -3
appliance+not-stop 0 5 13 -2
appliance+not-work 0 -2 4 -2 11 -2 13 34 14 -5 15 -5 18 -6
appliance+old 13 2
appliance+open 7 -2 9 3
appliance+paper 0 -4 4 -2 11 10 13 3
appliance+person 2 -2 3 -3 4 -3 9 -2 10 -2 11 2 12 -5 13 11 14 -2 16 19 17 -2 18 -9
appliance+pipe 7 9 13 -4
appliance+power 0 -3 9 -2 10 -6 11 13 13 7 14 -5
appliance+railing 13 2
appliance+rain 9 -5 13 12 18 -2
appliance+ringing 13 19 16 -2 18 -3
appliance+room 0 -4 7 5 9 -3 10 5 11 3 13 14 14 -2 15 -5 18 -4
appliance+routine 0 -2 1 -5 2 -3 13 14
appliance+safety 13 2
appliance+shock 2 6 13 -4
appliance+smell 0 19 1 9 2 -3 9 -2 10 -2 13 -2 16 -7 18 -4
appliance+smoke 1 25 2 -2 13 -14 16 -2 18 -2
appliance+socket 10 30 11 -2 13 -15 16 -2 18 -4
appliance+spark 2 -10 12 -5 13 20
appliance+squeak 10 -2 13 23 14 -5 18 -5
appliance+street 13 5 14 -4
appliance+stuck 9 -2 10 9 13 17 14 -5 18 -9
appliance+supposed 2 21 9 -8 13 -2 15 -5 18 -4
appliance+surface 9 -5 13 12 14 -2
appliance+threat 3 -5 13 7
appliance+touch 2 28 13 -13 18 -6
appliance+tree 11 -2 13 5
appliance+vehicle 13 5 14 -4
appliance+water 0 6 2 -3 4 -3 7 -2 9 -14 11 5 13 25 14 -2 16 -2 18 -4
appliance+way 10 -3 13 12 15 -4
appliance+we 0 2 1 4 2 17 9 -8 11 5 13 -7 14 -2 18 -5
appliance+weapon 13 13 18 -3
appliance+wet 9 2
appliance+work 0 -11 1 3 10 16 13 8 14 -3 18 -5
assault+cellar 3 8 7 6 9 -8 18 -2
assault+dirt 3 8 16 -6
assault+fall 3 5 18 -2
assault+flow 7 6 9 -6
assault+gas 0 -4 3 5
assault+hedge 6 -4 16 5
assault+help 3 4 18 -2
assault+hotWater 3 -6 9 9 18 -2
assault+intruder 3 2
assault+lift 3 6 5 -3 12 -2
assault+loose 6 -4 16 5
assault+much 3 3
assault+news 3 -9 6 -4 7 3 16 3 18 11
assault+open 0 -4 3 5
assault+person 3 18 16 -5 18 -6
assault+pipe 0 -4 3 5
assault+room 3 8 18 -4
assault+soon 0 -4 3 5
assault+street 7 6 9 -6
assault+water 7 6 9 -6
assault+way 0 -6 3 15 6 -4 16 3 18 -3
assault+we 3 16 5 -2 12 -2 18 -6
bare+broken 2 -9 10 -2 14 12
bare+cellar 2 2 10 -2
bare+fitting 2 -12 14 12
bare+lamp 2 14 10 -13
bare+loose 2 4 10 -4
bare+pest 2 3
bare+soon 2 7
bare+street 2 13 10 -3
bare+supposed 2 7
bare+way 2 4 10 -3
bare+weapon 2 2
bare+wire 2 12 10 -9 14 8
basin+beating 3 -5 7 3 9 3 13 6 18 -3
basin+blocked 7 15 9 11 10 -2 13 -2 14 -3 16 -3 18 -8
basin+broken 4 8 5 -2 6 -2 7 15 8 -2 9 15 10 -3 11 -2 12 -2 13 -2 14 -6 15 -3 16 -3 17 -2 18 -10
basin+burst 5 5 7 6 14 -2
basin+ceiling 7 6 9 -6
basin+cellar 7 -4 9 -10 14 -2 16 21 18 -2
basin+close 9 21 14 -2 18 -8
basin+cold 7 -12 9 18 11 -2 18 -4
basin+denied 9 12 18 -4
basin+dirt 7 -4 9 18 16 -4 18 -4
basin+door 1 -2 5 -10 9 3 15 -2 18 19
basin+drip 7 -4 9 23 14 -2 18 -6
basin+fall 5 2 7 3
basin+fire 1 -3 9 10 18 -5
basin+fitting 5 2 9 3 14 -2
basin+flood 7 25 9 -22
basin+floor 7 4 9 6
basin+flow 1 -2 4 -2 7 -4 9 28 18 -8
basin+gas 0 5 7 -2 9 6 18 -6
basin+gush 7 3 9 9 18 -4
basin+hot 7 -7 9 12 11 -2
basin+ill 0 -6 9 6
basin+injured 9 4 18 -4
basin+inside 9 5 18 -2
basin+key 9 7
basin+leak 1 -4 7 2 9 17 14 -3 18 -3
basin+leave 7 9 9 -7
basin+little 1 -3 7 -9 9 20 18 -4
basin+lock 5 7 18 -2
basin+loose 9 18 14 -5 18 -4
basin+masonry 9 2
basin+move 0 -6 9 7
basin+much 1 -4 7 2 9 12
basin+news 9 4 18 -4
basin+noWater 9 5
basin+nobody 9 19 14 -2 18 -10
basin+noise 7 3 9 -3
basin+not-close 7 9 9 -6
basin+not-leave 5 12 9 -2 18 -2
basin+not-open 5 5 7 3 9 -7 18 8
basin+not-rise 4 25 7 -2 9 -10 14 -3 18 -2
basin+not-stop 0 3 7 9 9 -2 18 -3
basin+not-work 9 21 10 -5 18 -6
basin+open 7 13 9 -7
basin+paper 9 15 18 -9
basin+past 7 -3 9 13 14 -3 18 -3
basin+person 3 -4 5 8 9 13 13 5 17 -2 18 -11
basin+pipe 7 -7 9 15 14 -2 18 -2
basin+rain 7 -6 9 6
basin+room 4 -2 7 6 9 13 10 -2 14 -3 18 -5
basin+routine 0 -6 9 12 18 -4
basin+sewage 7 30 9 -24 16 -2
basin+shock 2 11 9 -7
basin+smell 0 -9 9 20 14 -2 16 6 18 -5
basin+socket 1 -2 9 17 10 -4 18 -2
basin+soon 9 12 18 -10
basin+spill 7 10 9 -9
basin+squeak 7 -2 9 7 14 -2
basin+stop 9 2
basin+street 7 -2 9 -4 14 20 15 -2 18 -5
basin+stuck 1 -2 9 15 10 -5 14 -2 18 4
basin+supposed 1 -3 2 15 9 -3 13 -5 18 -2
basin+threat 3 -3 13 4
basin+trapped 5 10 9 -2
basin+tree 7 3 18 -2
basin+vehicle 1 -3 9 8 14 12 16 -2 17 -2 18 -5
basin+water 7 11 9 7 14 -2 18 -5
basin+way 9 2
basin+we 0 -7 2 9 5 -3 7 -10 9 13 13 -3 18 5
basin+weapon 9 6 18 -6
basin+wet 9 3
basin+work 7 -3 9 -6 18 13
battery+fire 1 14 14 -3 15 -2 18 -5
battery+gas 0 -4 15 8 18 -3
battery+much 7 -5 15 7
battery+nobody 1 -6 15 9
battery+paper 7 -7 15 11
battery+person 1 3
battery+ringing 0 -4 1 -10 15 20 18 -3
battery+street 0 -3 15 5 18 -2
battery+vehicle 1 3
battery+water 7 -7 15 11
battery+way 1 3
battery+work 0 -4 15 8 18 -3
beating+blocked 10 8
beating+broken 3 -2 6 6 9 5 14 -5 18 -2
beating+burst 6 7 7 10 9 -6 14 -3 18 -2
beating+cabin 3 -5 12 -4 13 6 18 6
beating+calling 3 21 17 -18
beating+cellar 14 2
beating+close 3 7 14 2 18 -6
beating+crack 6 4 14 -3
beating+dirt 3 7 7 3 9 -2 18 -6
beating+door 3 -8 17 20 18 -8
beating+entrance 3 11 17 -3 18 -3
beating+fall 3 2 6 8 14 -6
beating+fire 10 -5 18 5
beating+fitting 14 23 15 -8 18 -8
beating+flood 7 2
beating+floor 3 -9 17 10
beating+flow 2 2
beating+gas 12 -5 13 8 14 -3 18 4
beating+gush 7 -2 9 -2 17 9 18 -4
beating+heater 2 4 11 -3
beating+hedge 6 -8 16 9
beating+help 3 20 4 -2 7 -6 10 -3 16 -3 17 4 18 -5
beating+hotWater 7 9 9 -4 14 -2
beating+intruder 14 7 15 -6
beating+key 3 -5 15 5 17 8 18 -7
beating+lamp 10 4 18 4
beating+lift 3 -5 4 -4 6 -2 12 7 13 5 18 3
beating+lock 14 7 15 -6
beating+loose 3 -3 16 6 18 -2
beating+lying 3 5
beating+masonry 3 -2 6 8 7 9 10 -4 14 -3 16 -2
beating+much 3 -3 6 -2 7 -2 14 5 17 7
beating+news 6 7 12 3 14 -7 18 6
beating+nobody 3 4 16 -2
beating+old 3 -4 7 11 10 -3 18 2
beating+open 3 -2 10 6 18 3
beating+paper 3 -4 6 -2 9 4 10 8 15 5 16 -2 17 -3
beating+person 0 -2 1 -2 2 -2 3 8 4 -3 5 -2 6 -3 7 4 8 -2 10 2 12 -4 14 -2 17 8 18 4
beating+pipe 7 10 9 -4 14 -2
beating+ringing 3 7
beating+room 3 9 10 7 14 -4 17 -3 18 -5
beating+routine 3 -8 10 -3 17 -4 18 18
beating+shock 2 5 11 -3
beating+soon 3 -2 6 9 14 -6
beating+spark 3 -2 12 -5 13 9
beating+squeak 6 -3 12 4
beating+street 3 23 6 -8 7 6 9 -4 14 3 16 -2 17 -2 18 -8
beating+stuck 3 -2 18 3
beating+surface 3 -2 7 10 10 -3 14 5 16 -4 17 -2
beating+threat 3 -3 13 4
beating+tree 6 -6 16 6
beating+vehicle 3 8 14 7 15 -6 17 -2 18 -5
beating+wall 3 -4 7 -3 14 4 16 -4 17 18 18 -5
beating+water 7 -7 17 14 18 -5
beating+way 1 -2 3 24 6 -3 7 -2 10 7 16 -2 17 -3 18 -7
beating+we 3 2 4 -6 6 4 7 -2 9 -2 10 -5 12 9 14 -3 15 -2 16 -2 18 12
beating+weapon 3 2 14 -4 18 11
beating+wire 10 9 18 -8
bias 0 -2 3 -4 4 -2 5 -3 6 -2 8 -4 9 2 11 -2 12 -5 13 -4 14 6 16 2 18 23
blocked+ceiling 13 16 14 -3 18 -2
blocked+cellar 4 -2 18 7
blocked+close 3 -4 9 5 18 2
blocked+denied 9 -2 10 4 11 5 13 2 18 -6
blocked+dirt 7 -5 9 9 13 2 16 -3
blocked+door 2 -4 8 8 9 -3 10 14 14 -4 18 -4
blocked+drip 7 -2 9 3
blocked+fall 6 -7 7 -2 9 12
blocked+fire 1 -6 2 -5 10 6 14 4 18 2
blocked+flood 7 -3 9 8
blocked+floor 7 -3 9 7 13 -3
blocked+flow 2 6 10 -4
blocked+gas 0 2
blocked+heater 9 -2 11 21 14 -2 18 -10
blocked+help 3 -4 18 6
blocked+inside 9 4 18 -2
blocked+lamp 2 5 9 -2 10 6 14 -2
blocked+leak 1 -3 7 -3 9 12 13 -4
blocked+lift 5 -3 9 -4 10 -2 12 29 16 -2 18 -10
blocked+little 1 -3 9 4 14 -2 17 7 18 -2
blocked+lock 9 -5 15 8 18 -2
blocked+move 3 -6 9 -3 12 6 13 2 16 -2 18 10
blocked+much 3 -3 7 -2 11 9 12 4 14 -2
blocked+news 9 3
blocked+noise 9 2 14 -2 17 6 18 -3
blocked+not-close 8 2
blocked+not-open 8 10 9 -2 14 -3 15 2 18 -2
blocked+not-work 9 -2 10 7 18 -2
blocked+open 1 -2 2 5 3 -2 4 -4 7 -2 10 3 16 -3 17 4 18 9
blocked+past 9 5 18 -2
blocked+person 4 -2 10 7 14 -2 15 6 17 -2 18 -2
blocked+pipe 4 -7 9 10 18 -3
blocked+power 2 -5 10 16 18 -2
blocked+rain 7 -3 9 8
blocked+room 9 13 18 -5
blocked+routine 2 -3 10 7 14 -2 17 6 18 -4
blocked+safety 9 -2 15 25 18 -17
blocked+sewage 7 20 9 -15 16 -2
blocked+soon 2 -3 4 -5 9 8 10 3 18 -2
blocked+street 4 -6 9 22 14 -4 18 -3
blocked+stuck 9 5
blocked+supposed 1 -5 2 -3 10 12 14 3
blocked+threat 3 -6 18 8
blocked+tree 9 5 18 -2
blocked+vehicle 1 -7 4 -8 9 4 10 2 14 2 18 10
blocked+water 2 3 6 -5 7 -4 9 32 10 -4 11 -2 14 -2 17 -2 18 -9
blocked+way 9 2 10 8 14 -2
blocked+we 9 3 11 7 18 -7
blocked+work 6 -4 9 6
breathe+cellar 9 9 16 -2 18 -2
breathe+dirt 1 22 16 -11 18 -2
breathe+hiss 0 13 9 -4 18 -2
breathe+person 4 28 5 -2 18 -14
breathe+pipe 0 13 9 -4 18 -2
breathe+sewage 0 -2 9 15 16 -3 18 -2
breathe+smell 0 -2 9 15 16 -3 18 -2
broken+burn 1 -10 2 3 13 8
broken+burnt 1 -7 2 7
broken+cabin 5 -3 10 13 14 -2 18 -3
broken+ceiling 14 2
broken+cellar 14 -5 15 4 18 7
broken+close 1 -3 8 18 9 -2 14 -9 15 4 16 3 18 -5
broken+denied 2 -4 5 -2 9 3 10 -6 12 7 14 3 15 -2 18 10
broken+dirt 5 -2 8 -6 12 -5 14 5 16 21 18 -6
broken+door 1 -3 5 -3 7 -2 8 34 9 -3 10 -3 11 -2 12 -2 13 -2 14 2 15 -3 17 -3 18 -7
broken+entrance 1 -2 3 -3 6 -3 7 -2 8 12 9 -4 10 3 14 3 15 -2 16 11 17 -2 18 -4
broken+fall 3 -2 6 14 14 -8 16 -2
broken+fire 0 3 1 -8 8 3 10 2 13 5 14 6 16 3 18 -9
broken+fitting 0 -3 2 -7 4 -6 6 -3 8 -4 9 -3 10 -3 13 4 14 26 15 18 16 -5 18 -9
broken+floor 7 13 9 -6
broken+flow 6 4 7 7 9 -2 14 -5 16 -4 17 5 18 -2
broken+food 5 -2 12 6 18 -3
broken+furniture 1 -5 2 5 9 -2 14 -7 16 16 18 -4
broken+gas 0 15 1 -2 7 -3 9 -3 11 2 13 -3
broken+heater 11 21 14 -4 16 -2 18 -6
broken+help 4 -3 6 7 14 -3 16 2
broken+hold 2 3 6 -2
broken+hot 2 3 6 -2
broken+ice 6 5 16 -5
broken+injured 4 -5 14 7
broken+intruder 1 -2 3 -2 8 12 9 -3 10 -2 14 17 15 -2 16 -6 18 -3
broken+key 5 4 9 -2 14 -8 15 21 18 -3
broken+lamp 2 4 8 -5 10 33 12 -13 14 -6 16 -3 18 -2
broken+leave 2 5 10 -4
broken+lift 5 5 8 -3 9 -2 10 5 12 31 14 -7 15 -3 16 -5 18 -11
broken+lightning 2 9 18 -3
broken+little 1 -5 6 6 10 2 13 5 14 -2 16 -3
broken+lock 1 -2 2 -2 6 -2 7 -2 8 24 9 -3 10 -3 11 -2 12 -2 14 7 15 11 16 -4 17 -2 18 -13
broken+loose 2 8 3 -2 6 24 10 -2 13 -2 14 -15 16 -6
broken+lying 4 -4 6 11 14 -8 16 16 17 -2 18 -5
broken+masonry 4 -3 6 -12 7 -2 8 7 14 5 16 8 18 2
broken+move 6 3 16 -3
broken+much 7 10 14 -18 15 -3 16 17 18 -3
broken+news 2 8 18 -3
broken+nobody 0 2 5 -3 12 10 18 -6
broken+noise 2 -8 8 6 9 -2 10 11 16 2 17 -5
broken+not-rise 4 19 7 -2 9 -7 14 -2 18 -2
broken+not-stop 0 8 7 18 9 -10 13 -2 14 -3 18 -3
broken+not-work 13 4 14 -4
broken+old 2 -4 5 15 10 -3 12 -10 16 4
broken+open 2 5 6 -8 7 9 8 4 9 -2 10 -3 14 -9 16 11 18 -2
broken+paper 14 -9 16 7 18 6
broken+past 1 -2 14 13 18 -9
broken+person 4 -6 5 6 10 -2 12 -2 14 17 18 -7
broken+pest 14 -4 16 10
broken+piece 6 9 14 13 16 -12 18 -3
broken+pipe 0 4 7 23 9 -7 14 -4 16 -2 18 -5
broken+power 2 10 6 -4 10 -4 13 5 14 -5
broken+railing 6 5 14 10 15 2 16 -3 18 -2
broken+room 1 -3 5 -2 6 -2 7 -3 8 24 9 7 10 3 11 -2 14 -4 15 -3 16 -5 18 -3
broken+routine 1 -3 2 -2 8 -3 13 3 14 4 15 4 16 -2 17 -5 18 9
broken+safety 18 3
broken+sewage 7 -3 9 7 14 -3
broken+smell 1 -4 2 4
broken+socket 1 -3 6 -2 9 -3 10 32 14 -7 15 -2 18 -7
broken+soon 3 -2 6 9 14 -6
broken+spark 2 9 18 -3
broken+spill 7 9 9 -9
broken+street 2 6 6 -4 7 -5 8 -3 9 2 10 15 11 -2 12 -2 14 14 15 -4 16 -6 18 -8
broken+stuck 2 4 6 -2 14 -4 18 6
broken+surface 6 -2 14 2
broken+trapped 5 9 15 -7
broken+tree 2 2 6 22 14 -9 16 -10
broken+vehicle 8 -2 10 -3 13 5 14 -18 15 -2 16 13 17 4 18 9
broken+wall 2 6 6 3 10 -5 14 -6 16 6
broken+water 7 15 9 5 14 -3 18 -4
broken+way 0 -3 1 -2 3 -2 4 -2 6 2 7 -2 8 2 9 -4 10 -3 12 2 14 29 15 -3 17 -2 18 -6
broken+we 0 4 1 -3 2 6 5 2 6 2 7 -2 8 4 9 -3 10 -2 14 8 15 -5 18 -8
broken+wire 2 -7 6 -2 10 5 14 7 16 2
broken+work 2 5 14 4 17 -4 18 -3
burn+burnt 1 -4 2 4
burn+cellar 1 5 18 -2
burn+close 1 7
burn+collapse 1 3
burn+dirt 1 14 16 -7
burn+door 1 10 14 -2
burn+fall 1 5 16 -3
burn+fire 1 -5 13 6
burn+fitting 1 2
burn+floor 1 2
burn+food 1 -6 10 -3 13 12
burn+furniture 2 4
burn+hedge 1 5 16 -2
burn+help 1 13 10 -11
burn+lamp 1 -7 10 12
burn+little 1 -5 13 6
burn+lying 1 6 10 -5
burn+much 1 -2 2 -3 10 6
burn+news 1 9 18 -7
burn+nobody 1 -5 18 7
burn+noise 1 4 13 -4
burn+not-leave 1 9 5 -6 18 -3
burn+old 1 2
burn+open 1 14 10 -7 18 -2
burn+person 1 12 10 -4 13 -3 18 -3
burn+room 1 13 14 -2 18 -3
burn+routine 1 -7 13 8
burn+safety 1 7 18 -3
burn+smell 1 12 2 6 13 -13
burn+smoke 1 9 2 -4 10 -4
burn+socket 1 -9 2 10
burn+street 1 11 14 -2 18 -3
burn+stuck 1 -4 10 6
burn+supposed 1 -9 18 12
burn+tobacco 1 5 16 -2
burn+tree 1 -6 10 6
burn+vehicle 1 4 10 -2 18 5
burn+way 1 9 2 -6
burn+we 1 7 5 -4 10 7 13 -5 18 -4
burn+wire 1 7 2 -6
burnt+cellar 1 4 2 -2
burnt+dirt 1 22 6 -2 10 2 16 -10
burnt+door 10 7
burnt+fall 10 6 18 -2
burnt+furniture 1 -7 2 7
burnt+heater 0 7 11 -2
burnt+hot 1 3 2 7 10 -5
burnt+ill 0 4
burnt+lamp 10 21 14 -3 16 -2 18 -6
burnt+leave 2 -4 10 6 18 -2
burnt+loose 6 -2 16 4
burnt+much 1 6 16 -2
burnt+noise 1 4 2 -2
burnt+not-open 1 2
burnt+old 1 4
burnt+paper 1 -9 2 -4 6 -2 10 4 16 -2 18 17
burnt+person 2 3 10 7 18 -3
burnt+routine 10 6 18 -2
burnt+smell 0 -2 1 14 2 4 16 -6
burnt+smoke 1 -6 18 8
burnt+socket 1 -5 2 16 10 -2 11 -2 16 -2 18 -2
burnt+spark 2 7 16 -3
burnt+street 14 2 18 -2
burnt+way 1 4 2 2 10 6 16 -5 18 -2
burnt+we 1 18 2 4 16 -5 18 -13
burnt+wire 2 3 10 -2
burst+cabin 7 -2 9 -3 16 7
burst+cellar 7 15 9 -10 14 -3 16 -2
burst+close 7 2
burst+dirt 7 2
burst+fitting 7 2
burst+flow 7 6 9 -2
burst+gush 7 8 9 -4
burst+heater 7 20 11 -12
burst+help 7 5 11 -4 18 5
burst+hot 7 3 14 -3
burst+hotWater 3 -5 7 6 9 24 11 -4 14 -3 18 -9
burst+leak 7 -3 11 5
burst+leave 7 -3 11 5
burst+lift 7 -2 9 -3 16 7
burst+little 9 4
burst+loose 7 7 14 -3
burst+masonry 6 20 14 -6 18 -4
burst+much 6 21 7 3 9 -2 11 -3 14 -5 17 -2 18 -4
burst+news 6 7 7 5 11 -3
burst+noise 7 8 11 -5
burst+not-move 7 4 14 -2
burst+not-open 5 10 9 -2
burst+not-stop 7 2 9 -2
burst+not-work 18 5
burst+old 7 9 9 -8
burst+paper 7 -14 9 2 10 -2 11 3 12 -2 14 -2 16 4 18 18
burst+past 7 -8 9 12 14 10 18 -9
burst+person 5 4 7 4 9 -6 16 4 18 3
burst+pipe 9 -6 11 -3 14 16 18 7
burst+room 7 -3 9 -3 18 6
burst+routine 7 5 11 -4
burst+sewage 7 12 9 -7 16 -4
burst+smell 7 7 9 -4 16 -2
burst+soon 6 2
burst+spill 7 3 9 -2
burst+squeak 6 22 7 -2 14 -6 17 -2 18 -4
burst+street 6 -4 7 11 9 -7 10 -2 14 18 16 -2 18 -7
burst+stuck 7 8 9 -3 18 -3
burst+tobacco 7 -2 9 -3 16 7
burst+trapped 5 7 9 -2
burst+vehicle 6 2
burst+wall 7 -3 9 -2 14 9
burst+water 7 18 9 -4 14 -3 16 3 18 -7
burst+way 7 11 9 -9
burst+we 3 -4 7 14 18 -3
cabin+calling 5 5 12 -3
cabin+ceiling 5 -2 12 -2 14 12 18 -4
cabin+cellar 10 7 12 -2 18 -2
cabin+cold 7 -2 9 -3 16 7
cabin+denied 10 -8 12 9
cabin+dirt 12 -7 16 11
cabin+fire 1 13 12 -7 18 -3
cabin+fitting 12 -4 16 7
cabin+floor 10 -2 12 2
cabin+gas 12 -3 13 6
cabin+gush 10 4 12 -2
cabin+help 5 8 12 -6
cabin+hot 13 6 18 -2
cabin+inside 5 13 12 -10
cabin+lamp 5 -5 12 16 18 -2
cabin+leave 5 -6 16 6
cabin+lift 0 -2 2 -2 3 -3 4 -2 5 2 6 -2 7 -3 9 -3 11 -3 12 4 15 -3 16 10 18 7
cabin+loose 2 -6 10 6
cabin+masonry 5 -2 14 11 16 -6
cabin+meter 7 -2 12 6 18 -2
cabin+move 5 3 12 -2
cabin+much 7 -2 12 6 18 -2
cabin+nobody 5 6 12 -6
cabin+noise 2 -6 10 6 12 -6 17 10
cabin+not-leave 5 5 12 -2
cabin+not-move 5 15 10 -4 12 -9
cabin+paper 9 -2 12 -2 16 12 18 -5
cabin+person 1 -2 2 -2 3 -4 4 -2 7 -3 9 -3 11 -2 13 3 14 7 15 -2 16 6 18 4
cabin+railing 12 7 18 -5
cabin+ringing 5 20 12 -9 16 -2 18 -4
cabin+room 5 -2 14 10 16 -6
cabin+routine 10 -2 12 6 18 -2
cabin+safety 12 -4 18 6
cabin+smell 5 -7 12 -6 16 25 18 -7
cabin+socket 2 -6 10 6
cabin+spark 2 11 10 -2 12 -9 13 4
cabin+stuck 12 3
cabin+supposed 18 2
cabin+tobacco 7 -2 9 -4 12 -5 16 15
cabin+trapped 5 6 12 -4
cabin+vehicle 18 2
cabin+water 7 -3 9 -3 10 3 12 2 16 6 18 -2
cabin+way 10 4 12 -2
cabin+we 2 -4 5 8 10 -3 12 -6 14 -2 17 2 18 8
cabin+weapon 3 -5 18 6
cabin+wire 2 -6 10 6
calling+close 9 -2 15 -5 17 9
calling+fall 17 10 18 -6
calling+help 3 5 4 7 5 5 9 3 12 -2 17 -9 18 -3
calling+injured 17 8 18 -5
calling+inside 5 2
calling+lift 4 -8 5 31 12 -6 17 -4 18 -5
calling+lock 8 -2 17 4
calling+much 15 -4 17 6
calling+news 4 -2 5 3
calling+noise 8 -3 17 8 18 -2
calling+paper 15 -4 17 6
calling+person 1 -2 3 6 4 2 5 13 9 -3 10 -2 11 -2 12 -4 13 -2 14 -3 15 -2 16 -2 17 22 18 -17
calling+pipe 5 -2 7 -2 9 36 10 -2 11 -2 14 -3 17 -7 18 -10
calling+room 4 12 5 -7 17 2
calling+supposed 17 8 18 -5
calling+tobacco 14 -2 16 -5 17 21 18 -5
calling+vehicle 8 -2 17 4
calling+wall 4 9 5 -2
calling+water 9 -2 15 -5 17 9
calling+way 17 8 18 -5
calling+we 9 6 18 -3
calm 0 -9 1 -7 2 -6 3 -9 4 -9 5 -5 6 -5 7 -5 8 -8 9 5 10 4 11 2 12 -4 13 -4 14 9 15 5 16 4 18 39
ceiling+cellar 2 8 6 -2 7 -3 9 -2 10 -2 14 15 16 -3 18 -5
ceiling+close 2 3 7 -4 9 -3 14 8
ceiling+collapse 6 10 14 -6 18 -2
ceiling+crack 8 -2 14 14 15 -7
ceiling+dirt 0 -4 14 -8 16 30 17 -2 18 -5
ceiling+door 14 7 15 -5
ceiling+drip 7 13 9 -11
ceiling+fall 6 28 7 3 14 -16 16 -4 18 -2
ceiling+fire 14 -5 18 8
ceiling+fitting 6 -3 14 4
ceiling+flood 7 -4 14 8
ceiling+flow 1 8 2 -6 7 7 9 -4
ceiling+gas 16 5 17 5 18 -7
ceiling+help 7 -4 9 -3 14 9 18 -2
ceiling+ill 0 -3 10 4 14 -3 16 3
ceiling+key 14 7 15 -5
ceiling+lamp 1 6 2 13 7 -13 9 -4 10 8 14 -5
ceiling+leak 2 20 7 -10 9 -5 10 -2
ceiling+lift 5 -2 12 -2 14 12 18 -4
ceiling+little 2 2
ceiling+loose 1 5 6 -5 7 5 9 -2 14 -11 16 8
ceiling+masonry 6 7 18 -2
ceiling+meter 16 5 17 5 18 -7
ceiling+much 2 4 7 4 9 -11 14 10 18 -2
ceiling+news 7 -2 14 3
ceiling+nobody 7 2 9 -2 10 4 14 -2
ceiling+not-open 7 3 9 -2
ceiling+old 7 -11 9 -3 14 19
ceiling+paper 6 9 14 -4 18 -2
ceiling+past 7 -2 14 6
ceiling+person 1 -4 5 -3 7 10 12 -2 14 12 16 -3 17 2 18 -6
ceiling+piece 6 23 14 -13
ceiling+rain 2 5 6 -2 7 26 9 -2 10 -2 14 -9 18 -6
ceiling+room 1 5 2 -2 6 18 7 16 9 -7 10 3 14 -12 16 -4 17 2 18 -10
ceiling+routine 1 -4 7 -3 9 -2 14 18 17 5 18 -9
ceiling+smell 0 -5 16 5
ceiling+smoke 1 13 2 -4 6 -7
ceiling+spark 2 -10 6 12 14 -2
ceiling+street 6 -8 14 -8 16 16
ceiling+surface 9 -2 14 20 16 -2 18 -4
ceiling+tree 6 -8 14 -6 16 16
ceiling+wall 6 -4 14 6
ceiling+water 2 9 6 -2 9 -8 10 -2 14 10
ceiling+way 1 7 14 -2 16 -2
ceiling+we 2 2 6 -9 7 -2 9 -2 14 10 16 4 17 7 18 -8
ceiling+wet 7 9 9 -2 14 -4
ceiling+wire 2 11 6 -7 10 9 14 -7
ceiling+work 10 -2 14 20 18 -9
cellar+close 7 -3 9 2 10 -3 14 2 18 12
cellar+cold 7 -8 9 9
cellar+collapse 4 5 16 -2
cellar+dirt 5 3 16 3 18 -3
cellar+door 1 -3 5 17 7 -3 8 -7 9 -3 10 -4 13 -2 14 21 15 -5 16 -5 17 -3 18 6
cellar+drip 7 -2 9 14 14 -2 18 -3
cellar+fall 5 16 6 2 14 -13 16 7 18 -8
cellar+fire 1 27 9 -2 13 -2 14 -2 15 3 16 -2 18 -13
cellar+fitting 5 8 18 -5
cellar+flood 7 24 9 -6 14 -3 16 -2 18 -5
cellar+floor 1 -2 7 -12 9 -2 10 -2 14 31 16 8 18 -13
cellar+flow 7 10 9 -9
cellar+food 1 4 10 -2
cellar+gas 0 23 17 -4 18 -9
cellar+hedge 16 -6 18 6
cellar+help 4 21 5 -2 9 2 10 -2 11 -2 14 -2 18 -6
cellar+hot 1 4 2 -2 7 3 14 -3
cellar+ill 7 -2 18 7
cellar+inside 7 -4 16 5
cellar+intruder 9 -2 10 -2 14 -4 15 24 18 -9
cellar+key 15 4
cellar+lamp 10 26 12 -8 14 -2 18 -6
cellar+leave 5 15 14 -9 18 -3
cellar+lift 5 -2 7 -3 10 5 12 16 14 -2 16 -2 18 -5
cellar+lit 10 3
cellar+little 1 3 7 18 18 -12
cellar+loose 2 6 6 5 14 -2 16 -7
cellar+lying 4 3 10 -2 14 -2 16 18 18 -9
cellar+masonry 5 -4 6 -3 14 5 16 3
cellar+meter 2 -9 7 -4 9 -10 12 3 14 3 16 3 18 20
cellar+move 18 4
cellar+much 1 4 4 -2 6 3 7 8 9 7 12 4 16 -3 18 -14
cellar+news 7 9 9 -8
cellar+noWater 7 -4 9 30 10 -2 13 3 14 -5 16 -3 18 -11
cellar+nobody 9 2
cellar+noise 0 5 1 6 2 -3 17 -4
cellar+not-close 5 7 14 -5
cellar+not-hold 10 -2 12 11
cellar+not-leave 5 4 14 -3
cellar+not-move 14 -3 18 5
cellar+old 7 6 9 5 14 -2 18 -5
cellar+open 1 5 4 2 7 -7 9 -2 10 -5 15 5 16 3 18 2
cellar+paper 7 10 16 9 18 -15
cellar+past 9 -2 14 -2 18 5
cellar+person 4 8 5 -4 7 -3 9 -2 11 -2 14 -2 15 -2 16 -7 17 -2 18 21
cellar+pest 7 -3 10 -2 14 -2 16 23 18 -9
cellar+piece 6 -4 10 -2 14 -3 16 7 18 4
cellar+pipe 7 3 9 27 10 -2 14 -5 16 -2 18 -12
cellar+power 10 22 14 -2 16 -3 18 -10
cellar+rain 7 10 9 -9
cellar+ringing 4 16 18 -5
cellar+room 1 -2 7 -5 11 -2 13 6 14 -5 16 4 18 12
cellar+routine 1 -2 5 -5 7 -4 9 3 14 14 15 3 16 3 18 -6
cellar+sewage 0 -2 7 -4 9 17 14 -2 16 4 18 -5
cellar+smell 0 16 1 3 2 -3 9 -3 10 -3 11 -2 13 -2 14 -6 15 -2 16 26 17 -2 18 -13
cellar+smoke 1 13 4 -3 16 -3 18 -2
cellar+socket 2 -2 10 2
cellar+spark 1 5 2 7
cellar+spill 7 -4 14 -2 18 10
cellar+squeak 2 -2 5 11 6 3 12 2 14 -10
cellar+stop 10 -2 18 11
cellar+street 2 -3 4 2 7 10 9 -16 15 5 16 6 18 3
cellar+stuck 5 -7 7 -2 9 -3 10 -3 14 29 16 -2 18 -3
cellar+sulphur 0 4
cellar+supposed 2 -3 18 7
cellar+surface 7 -2 9 -2 13 4 14 -6 16 14 18 -2
cellar+tobacco 0 16 14 8 16 -19
cellar+trapped 5 11 7 -2 18 -5
cellar+tree 6 4 14 -5 16 -8 18 11
cellar+vehicle 1 2 4 -2 9 -2 10 -2 14 -4 15 18 18 -3
cellar+wall 7 -2 9 -2 14 22 16 -3 18 -5
cellar+water 0 -2 2 -7 7 38 9 -20 10 -4 11 -2 12 2 14 -5 15 -2 17 -2 18 12
cellar+way 6 -5 14 -2 16 9 18 3
cellar+we 1 2 2 -4 5 7 7 18 9 -7 10 -3 14 -9 15 -2 16 -7 18 9
cellar+wet 7 -2 14 -4 16 26 18 -11
cellar+wire 2 11 6 -2 10 -3 14 -4 16 -2
cellar+work 7 10 18 -7
close+cold 5 17 11 -3 14 -2 16 -2 18 -4
close+denied 10 9 16 -2
close+dirt 1 -2 3 7 5 -2 6 -3 8 -6 9 3 16 -6 17 -2 18 13
close+door 1 4 5 14 6 -4 7 -2 8 2 9 -3 10 -3 12 2 15 -5 17 -4 18 7
close+entrance 1 -3 5 -3 6 -2 8 2 9 -4 10 -2 14 -5 15 -3 17 21 18 4
close+fall 6 -3 14 20 16 3 18 -14
close+fitting 8 -3 9 -2 14 15 15 9 18 -10
close+flow 2 2 13 2
close+gas 0 2 9 8 13 -2 18 -3
close+gush 7 4
close+heater 11 11 14 -3 18 -3
close+help 3 -4 7 -4 12 6 18 5
close+hot 11 7
close+intruder 8 7 9 -2
close+key 5 3 15 -2
close+lamp 10 9
close+leak 9 8 18 -6
close+lift 12 10 14 -7
close+little 9 -2 14 -5 15 11
close+lock 1 -2 8 14 9 -4 10 -2 14 -13 15 9 18 8
close+loose 2 4
close+meter 18 2
close+move 3 -4 18 6
close+much 3 -4 5 5 7 -4 10 -2 14 6 15 -5 16 -2 17 3 18 4
close+noWater 9 8 16 -2 18 -5
close+nobody 14 6 18 -4
close+noise 17 4 18 -3
close+not-leave 5 2
close+not-open 13 2
close+paper 9 5 14 2 15 -3 16 4 17 2 18 -2
close+person 3 6 4 2 9 6 17 2 18 -12
close+pest 16 7 18 -5
close+piece 14 7 16 -3
close+pipe 7 -2 9 9 18 -6
close+room 1 4 8 10 10 -3 11 -2 14 -5 15 -2 18 6
close+routine 7 -3 9 -3 11 5 14 5 18 -3
close+smell 0 4 13 -4
close+squeak 8 -2 9 -2 14 3 15 10 17 -2 18 -2
close+street 14 4 16 -4
close+stuck 5 3
close+surface 14 -5 16 12 18 -2
close+threat 3 -4 18 6
close+tobacco 14 -7 16 12 18 -2
close+trapped 5 3 15 -2
close+tree 5 8 18 -5
close+vehicle 14 2 18 -2
close+wall 14 5
close+water 9 5 14 -2 15 -4 17 5 18 -3
close+way 9 3 16 -2
close+we 1 -4 3 3 5 12 6 -2 10 -3 11 -2 13 -2 14 -4 15 -4 17 15 18 -8
close+wet 9 2
close+wire 9 -2 10 29 14 -3 15 -2 16 -2 18 -11
close+work 1 -2 5 -2 12 7 14 8 18 -5
cold+door 0 -2 11 2
cold+fall 0 -3 11 7
cold+fitting 8 -6 14 7
cold+flood 9 -2 11 5 14 -2
cold+floor 7 3 9 -3
cold+flow 7 -13 9 17 18 -4
cold+gas 9 -2 11 10 13 -6
cold+gush 7 -3 9 3
cold+heater 0 -2 9 -3 10 -2 11 17 14 -4 18 -2
cold+help 11 9 18 -2
cold+hot 7 -7 9 14 13 -2
cold+hotWater 9 -8 11 10
cold+ill 0 -2 11 3
cold+injured 9 4 18 -4
cold+lamp 10 -2 11 6
cold+lift 7 -2 9 -3 16 7
cold+little 7 -8 9 7 11 7 18 -3
cold+much 7 -15 9 15 11 4
cold+news 9 4 18 -4
cold+not-close 8 -8 14 9
cold+open 7 3 9 -3 11 2
cold+paper 9 4 18 -4
cold+past 9 -2 11 5 14 -2
cold+person 0 -2 8 -5 11 6 13 -2 14 5 16 5 18 -3
cold+pipe 7 -2 9 5 11 6 13 -5
cold+power 9 -2 11 9 13 -6
cold+rain 7 -6 9 6
cold+room 8 -4 9 -3 10 -4 11 38 16 -2 18 -14
cold+routine 11 2
cold+spark 10 -2 11 6
cold+threat 3 3
cold+tobacco 7 -2 9 -3 16 7
cold+tree 9 -2 11 -3 13 9
cold+water 7 -16 9 13 11 14 14 -2
cold+we 5 -2 7 -4 11 32 18 -18
cold+weapon 3 2 9 3 18 -4
cold+wet 7 -5 9 5
collapse+dirt 6 -3 16 7
collapse+door 4 -3 13 5
collapse+fall 1 2 6 3 10 -2 14 17 15 -2 16 2 18 -11
collapse+fitting 14 7 18 -2
collapse+lift 12 4
collapse+loose 6 -5 12 4 14 4
collapse+lying 4 5 16 -2
collapse+much 4 -3 13 5
collapse+nobody 6 -3 12 3 16 6
collapse+open 4 2
collapse+paper 4 -5 6 8 13 8 14 -5
collapse+person 4 17 13 3 14 -3 16 -3 18 -5
collapse+piece 6 -5 14 5
collapse+street 4 2 6 -4 14 12 16 -2 18 -3
collapse+tobacco 1 5 16 -2
collapse+tree 6 -3 16 7
collapse+vehicle 14 17 15 -2 18 -8
collapse+water 4 -5 13 8
collapse+way 4 2
crack+denied 14 6 18 -3
crack+door 14 7 15 -5
crack+fall 6 -9 14 9
crack+floor 14 4
crack+food 6 5 14 -4
crack+help 14 5 18 -4
crack+key 14 7 15 -5
crack+little 14 8
crack+loose 6 15 14 -13
crack+masonry 6 -8 14 21 16 -2 18 -4
crack+much 6 3 14 5 18 -3
crack+open 6 6 14 -6
crack+paper 14 2 18 -2
crack+person 6 4 18 -3
crack+street 14 14 18 -6
crack+vehicle 14 6 18 -3
crack+wall 6 -2 9 -3 14 28 16 -3 17 -2 18 -9
denied+dirt 9 -4 13 9 16 11 18 -4
denied+drip 9 2
denied+fire 1 -5 13 9 18 -4
denied+fitting 14 7 18 -3
denied+gas 1 -5 13 9 18 -2
denied+heater 11 22 18 -12
denied+lamp 5 -2 9 -2 10 28 11 -2 12 5 14 -2 16 -2 18 -14
denied+leak 9 2
denied+lift 5 -2 10 -8 12 15 14 -2
denied+loose 6 -2 9 10 14 -7
denied+masonry 10 3 14 6 16 -5 18 -2
denied+move 13 2
denied+much 10 8 12 6 14 -3 18 -5
denied+nobody 18 5
denied+noise 17 20 18 -10
denied+not-open 13 2
denied+old 2 -5 10 -4 16 9
denied+open 10 3 14 -2 16 -2 18 4
denied+past 18 2
denied+person 5 -2 10 -2 12 13 14 4 16 -6 18 -2
denied+power 10 -11 18 19
denied+railing 10 4 18 -2
denied+routine 6 -3 9 6 10 7 12 -2 14 -5 15 -2 18 3
denied+safety 14 -2 18 6
denied+socket 2 -4 10 -3 16 6
denied+stuck 10 4 18 -2
denied+supposed 9 -2 15 -2 16 11 18 -2
denied+vehicle 6 -2 9 5 10 2 14 -2 18 3
denied+wall 14 6 18 -3
denied+water 9 2
denied+way 10 -4 12 9 16 -5 18 5
denied+we 9 -2 10 -4 11 4 12 7 16 -3 18 4
denied+wire 2 -5 10 -4 16 9
denied+work 10 2
dirt+door 1 11 6 -3 8 -2 16 6 18 -7
dirt+entrance 1 -2 6 -3 8 -5 14 -5 16 27 18 -5
dirt+fall 1 -2 4 -2 6 4 9 -2 14 -3 16 22 18 -6
dirt+fire 1 10 14 -2 18 -4
dirt+fitting 12 -5 14 -2 16 13
dirt+flood 6 -5 7 -15 9 3 16 28 18 -5
dirt+floor 7 -8 9 -3 14 -2 16 19
dirt+flow 1 -8 9 5 16 9 18 -3
dirt+furniture 1 5 4 -2 16 3 18 -2
dirt+gas 0 6 9 3 14 -2 16 8 18 -12
dirt+gush 7 3 9 -2
dirt+heater 7 12 9 -4 11 7 16 -12
dirt+hot 1 11 9 7 16 -5 18 -7
dirt+ice 6 6 16 -6
dirt+ill 0 -3 16 3
dirt+injured 4 -3 14 -2 16 -2 18 9
dirt+inside 5 10 16 -3 18 -3
dirt+lamp 10 3 16 -2
dirt+leave 2 -4 10 6 18 -2
dirt+lifeless 4 8 16 -7
dirt+lift 14 -4 16 9
dirt+loose 1 -2 6 -2 9 10 18 -2
dirt+lying 4 12 9 -5 14 -2 16 7 18 -2
dirt+masonry 4 -2 5 -2 6 7 8 -2 12 8 14 -8 16 14 18 -7
dirt+meter 14 -2 16 6 18 -2
dirt+much 1 -2 7 -3 9 -2 16 25 18 -9
dirt+noWater 9 3 16 -2
dirt+nobody 1 -9 6 -3 11 -4 16 30 18 -6
dirt+noise 6 -3 16 7
dirt+not-breathe 4 -4 16 6
dirt+not-open 5 5 14 23 16 -13 18 -6
dirt+not-work 4 10 5 3 14 -2 16 -3 18 -2
dirt+old 14 -4 16 12 18 -5
dirt+open 6 3 14 -3
dirt+paper 1 -9 2 -4 6 -2 10 4 18 15
dirt+past 1 -6 16 9 18 -2
dirt+person 3 4 4 5 6 6 7 2 9 -3 10 -2 12 -2 14 -6 16 6 17 -2
dirt+pest 16 9 18 -3
dirt+piece 6 -6 16 13 18 -2
dirt+pipe 5 2 7 -2 9 2
dirt+power 10 -6 16 19 18 -5
dirt+rain 9 4 16 -4
dirt+room 11 -3 14 9 16 2 18 -3
dirt+routine 7 -3 9 -3 12 10 14 -7 16 9
dirt+safety 16 2
dirt+sewage 7 -5 9 9 16 -3
dirt+smell 0 4 1 -5 2 2 4 -4 9 -3 11 9 14 -2 16 13 18 -6
dirt+smoke 1 7 16 -12 18 6
dirt+socket 1 -3 2 4 10 5 16 -4 18 -2
dirt+soon 6 -4 16 5
dirt+spark 1 -3 2 7 16 -4
dirt+stop 16 10 18 -9
dirt+street 0 3 4 -4 9 4 14 -3 16 2 18 4
dirt+stuck 16 9 18 -6
dirt+supposed 9 2 14 -2 16 14 18 -11
dirt+trapped 1 -2 5 16 16 -3 18 -7
dirt+tree 6 -2 11 -4 16 22 18 -7
dirt+vehicle 4 -5 9 3 14 -4 16 -4 18 14
dirt+wall 1 6 12 11 14 -6 16 -6
dirt+water 9 4 11 -2 16 5
dirt+way 0 2 2 2 6 -2 7 -8 9 15 10 -2 14 -5 16 17 18 -10
dirt+we 0 -2 1 10 3 2 5 3 7 -3 8 -3 9 4 10 -3 11 -2 12 -3 14 4 15 -2 16 -7 17 -2 18 8
dirt+wet 7 12 9 -5 11 -2 14 -3 16 4 18 -2
dirt+wire 16 8
dirt+work 1 -2 9 10 16 -4
door+entrance 1 -2 5 -2 8 16 9 -3 10 -2 14 10 16 -4 17 2 18 -6
door+fall 0 -2 1 -2 5 9 6 -3 13 3 14 19 15 -2 17 2 18 -18
door+fire 1 4 2 -3 9 -2 10 4
door+fitting 1 4 2 -2 4 -2 5 -5 9 -2 11 -2 13 2 14 5 15 -2 16 2 17 -2 18 10
door+floor 14 4
door+flow 1 -2 7 10 17 -2
door+gas 14 5
door+heater 11 10 14 -4 18 -2
door+help 5 7 10 -2 11 9 12 2 14 -7 18 -7
door+hold 6 23 14 -7 18 -5
door+hot 1 14 2 -2 16 -2 18 -5
door+ice 6 8
door+ill 0 -2 11 2
door+injured 14 -2 16 -2 18 6
door+inside 1 -2 5 9 13 4 14 -7 15 -2 16 2 17 -2 18 6
door+intruder 8 25 14 -10 15 -2 17 -2 18 -3
door+key 1 -3 3 -3 5 -2 6 -2 8 -9 14 -3 15 11 16 -2 17 2 18 18
door+lamp 5 -2 10 10 14 -2 16 -2
door+leak 13 5
door+leave 5 15 14 -9 18 -3
door+lift 5 3 8 -7 12 19 14 -10
door+lit 10 5 18 -2
door+little 9 -3 13 12 14 -2 18 -2
door+lock 5 -2 8 4 10 -2 14 -3 15 -7 18 19
door+loose 1 -2 5 -3 9 -3 10 -2 14 30 15 2 16 -3 17 -2 18 -10
door+lying 5 -2 14 -4 16 27 18 -11
door+masonry 4 -2 6 -3 8 2 14 -4 16 11
door+meter 18 3
door+much 1 3 5 3 6 3 7 9 8 3 9 -6 14 -14 15 -2 16 -3 17 10 18 -3
door+news 1 5 14 6 17 -2 18 -3
door+nobody 1 2 5 -9 12 9 14 3 18 -2
door+noise 1 -2 14 -3 17 20 18 -7
door+not-breathe 4 5
door+not-close 8 -6 9 -2 12 7 13 3 14 17 17 -3 18 -3
door+not-hold 8 11 14 -2 18 -3
door+not-leave 5 14 14 -3 18 -4
door+not-open 1 -2 5 11 8 4 9 -7 10 -3 11 -2 12 -6 13 3 14 -5 15 12 17 -2 18 2
door+not-rise 4 2
door+not-work 5 14 10 -3 11 -2 12 -2 13 -3 14 10 15 -4 16 -2 18 -5
door+old 1 -4 14 -3 15 3 16 21 18 -7
door+open 5 -8 12 8 14 10 16 -3 18 -2
door+paper 1 2 4 -3 9 -2 13 4 14 9 16 -2
door+past 1 -2 14 5 15 3
door+person 1 -5 3 -5 4 2 5 -2 9 -2 10 -2 12 -2 13 4 14 -8 15 -4 16 9 17 3 18 13
door+piece 10 -2 18 5
door+power 2 -5 10 16 18 -2
door+ringing 1 10 15 -4 17 -4
door+room 1 5 5 8 7 -2 8 6 9 -2 10 -4 11 7 12 -2 13 -2 14 6 15 -3 17 -2 18 -11
door+routine 2 -3 9 -2 10 2 11 3 14 4 17 4
door+safety 14 6 16 -2 17 -2
door+shock 2 6 14 -3
door+smoke 1 -2 16 6 18 -2
door+socket 9 7
door+soon 2 -4 10 4
door+spark 1 10 2 -3 11 -2
door+squeak 1 -3 5 4 8 -2 9 -2 10 -3 12 -2 13 -2 14 -8 15 -3 16 -3 17 37 18 -7
door+street 6 21 9 -4 14 -10 15 6 18 -6
door+stuck 1 -2 5 -3 7 -2 9 5 10 -2 12 2 13 3 14 12 18 -7
door+supposed 2 -3 9 -3 10 4 15 4
door+surface 1 8 16 -4 18 -2
door+threat 3 32 5 -2 14 -3 15 -2 16 -2 17 -2 18 -14
door+tree 5 8 15 2 18 -6
door+vehicle 9 -2 15 26 17 -3 18 -14
door+water 4 -3 7 7 9 -4 13 4
door+way 1 5 10 -2 16 16 17 -3 18 -9
door+we 1 5 3 2 5 18 6 -2 9 -2 14 -11 15 7 16 -2 17 -3 18 -8
door+wire 6 4
door+work 1 -2 5 -2 12 7 14 8 18 -5
drip+fall 9 2
drip+floor 7 -7 9 8
drip+flow 7 4 9 -4
drip+gush 7 4 9 -4
drip+heater 9 -7 11 16 18 -3
drip+leak 7 -6 9 22 14 -2 17 -2 18 -5
drip+little 7 -7 11 11
drip+loose 6 -2 7 7 9 -3
drip+much 7 3 9 -2
drip+not-stop 9 10 18 -3
drip+open 7 -2 9 3
drip+person 9 4
drip+pipe 7 -3 9 6 11 8 14 -2 18 -3
drip+room 7 2 9 5 18 -3
drip+routine 9 3
drip+safety 9 3
drip+socket 2 12 9 -4 10 -5
drip+water 2 5 9 3
drip+we 9 3 18 -2
drip+wet 7 -7 9 9
drip+work 7 -8 9 8
entrance+fall 1 -2 6 -3 8 5 14 -6 15 -4 16 15 17 4 18 -3
entrance+fire 1 6 8 3 14 4 16 3 18 -11
entrance+flood 14 -2 16 7 18 -3
entrance+floor 14 -2 15 25 16 -3 17 -2 18 -8
entrance+flow 6 5 16 -3
entrance+furniture 14 -6 16 12 18 -3
entrance+help 6 4 10 5 14 -2 16 -3
entrance+ice 6 16 13 -2 14 -2 16 -2
entrance+intruder 1 -2 3 22 8 7 9 -2 14 -7 16 -7
entrance+key 6 -2 8 10 9 -2 10 -3 11 -2 14 -7 15 27 16 -3 17 -2 18 -9
entrance+lamp 8 -5 10 25 14 -3 16 -4 18 -4
entrance+lift 8 -2 12 7
entrance+little 6 5 16 -3
entrance+lock 8 11 9 -2 16 -2
entrance+loose 6 15 14 -5 16 -6
entrance+lying 6 -7 14 -2 16 13 17 -2
entrance+masonry 6 14 8 19 14 -19 16 -2 18 -6
entrance+much 1 -3 6 6 9 -2 14 6 16 4 17 7 18 -11
entrance+news 6 -5 16 5
entrance+noise 8 -7 9 -2 14 -2 16 3 17 12
entrance+not-close 8 16 14 -9 17 8
entrance+not-open 15 3
entrance+not-work 6 5 8 5 10 -2 14 -3 15 5
entrance+open 8 21 9 -2 10 -2 14 26 15 -11 16 -7 17 -2 18 -12
entrance+paper 14 -2 16 6
entrance+person 1 2 3 13 6 -6 8 7 10 -2 14 -7 16 2 17 -3 18 3
entrance+pest 6 -8 16 9
entrance+power 10 6
entrance+room 8 2 14 8 16 -4
entrance+routine 3 -5 8 -5 10 -3 14 8 15 -2 16 5 17 3 18 3
entrance+soon 18 3
entrance+squeak 1 -2 8 -3 9 -2 10 -3 14 27 15 -2 16 -2 17 2 18 -6
entrance+street 8 4 14 -4
entrance+supposed 14 7 18 -4
entrance+surface 14 12 16 -2 18 -3
entrance+threat 3 4 18 -2
entrance+tree 6 6 16 -3
entrance+vehicle 8 -2 10 -2 14 -4 16 17 18 -4
entrance+way 8 -4 10 8 17 3 18 -2
entrance+we 1 -2 5 -3 6 2 8 5 9 -2 10 -2 14 -10 15 17 17 15 18 -12
entrance+weapon 3 10 6 -5 16 -2
entrance+work 8 15 10 -2 14 7 16 -2 18 -10
fall+fire 14 9 18 -2
fall+fitting 1 -4 4 21 5 4 6 -3 7 -2 9 -2 10 -2 14 13 15 -2 16 -5 17 -2 18 -12
fall+flood 6 -5 14 5 16 4 18 -3
fall+floor 6 -4 14 4
fall+flow 4 2 7 -3
fall+food 14 12 18 -7
fall+furniture 1 -2 9 -2 14 28 16 -4 18 -8
fall+gas 0 15 6 -6 7 -2 14 -3 18 -2
fall+gush 6 -2 7 12 9 -3
fall+heater 0 -2 11 17 14 -2 18 -5
fall+hedge 6 4 14 -2 16 -3
fall+ice 6 4 16 -3
fall+ill 0 -2 11 2
fall+injured 2 -2 4 8 11 -3 13 2 14 -5 15 2 16 -3 17 4 18 2
fall+inside 13 6 14 -2 18 -2
fall+intruder 14 3
fall+key 4 -2 8 7 10 -2 11 -2 14 -2 15 8 18 -2
fall+lamp 6 -3 10 20 14 -3 16 -3 18 -3
fall+leak 9 16 18 -12
fall+leave 5 13 14 -9
fall+lift 5 3 12 -2
fall+lightning 2 2
fall+little 4 -2 6 -10 14 33 16 -5 18 -6
fall+lock 8 2
fall+loose 6 13 10 2 16 -9
fall+lying 2 2 3 3 4 -2 6 -9 14 8 16 3
fall+masonry 4 -2 6 24 7 -2 14 10 16 -15 18 -4
fall+meter 6 -3 14 5
fall+move 0 6 6 -2 14 -3
fall+much 1 -2 2 -2 3 3 14 -2 16 5 17 4
fall+nobody 14 3 16 6 18 -4
fall+noise 3 8 5 4 6 -4 7 3 8 -2 9 -4 12 -3 17 -7 18 9
fall+not-leave 5 9 14 -2 18 -3
fall+not-rise 4 9 16 -2
fall+not-stop 6 -2 7 3
fall+not-work 13 5 15 -5
fall+old 6 4 16 -3
fall+open 3 7 5 3 6 4 7 2 8 4 9 -3 12 -2 14 3 15 -4 16 -11 17 -9 18 8
fall+paper 9 -2 14 5 16 5 18 -3
fall+person 1 -3 2 -2 3 2 4 18 5 -2 6 -11 7 -2 9 -2 10 7 14 6 15 -3 16 -5 18 -2
fall+pest 6 -5 16 6
fall+piece 0 3 6 15 14 -13 16 -2
fall+pipe 0 31 6 -5 7 22 9 -7 10 -3 11 -2 14 -8 15 -2 16 -3 17 -2 18 -13
fall+railing 4 -2 6 22 14 -9 18 -2
fall+room 1 3 6 -8 7 -3 13 2 14 18 15 -3 16 -3 18 -3
fall+routine 2 -5 6 -5 9 5 10 5 13 3 14 -5 15 6 17 4
fall+smoke 1 8 16 -4
fall+socket 2 7 10 3 14 -3
fall+soon 3 -2 6 11 10 3 14 -7 16 -2
fall+spark 2 -2 4 -2 11 -2 13 3 15 7
fall+squeak 14 -7 17 7
fall+street 0 3 3 2 4 -2 7 -2 9 -2 10 -3 14 36 15 -3 16 -9 18 -13
fall+stuck 5 6 12 -3 17 3 18 -3
fall+supposed 4 -9 10 3 11 -3 13 3 14 -3 15 2 16 -2 17 5 18 10
fall+surface 6 7 14 5 18 -4
fall+tobacco 1 5 16 -2
fall+tree 4 -2 6 13 14 -3 18 2
fall+vehicle 4 3 6 11 14 10 15 -2 16 -7 18 -8
fall+wall 2 7 6 25 14 -15 16 -3 18 -5
fall+water 6 -10 7 7 9 10 14 -2 16 -2
fall+way 3 -2 4 -2 6 13 7 3 9 -2 11 -3 14 -8 15 2 16 -7 17 2 18 4
fall+we 0 -2 1 -2 4 -2 5 -2 7 17 10 -2 13 5 14 -6 15 -2
fall+weapon 3 6 6 -5 16 3
fall+wet 16 11 18 -8
fall+wire 2 17 6 -9 14 -3
fall+work 6 -7 9 9
fire+flood 1 -10 7 -6 12 6 16 5 18 9
fire+floor 1 -3 7 -3 12 7 14 4 18 -2
fire+flow 11 5 13 -2 14 -2 16 8 18 -5
fire+furniture 1 14 9 -2 14 -3 16 -2 18 -3
fire+gas 0 3 1 -14 12 -2 13 15 18 2
fire+gush 9 5 18 -5
fire+heater 0 5 1 -4 11 5 18 -2
fire+hedge 1 12 14 -2 16 -2 18 -3
fire+help 1 -9 11 4 16 7 18 2
fire+ill 0 5 1 -4
fire+intruder 8 3 9 -2 14 -3 15 10 16 -2 18 -3
fire+key 1 -3 9 -2 18 4
fire+lamp 10 -7 18 10
fire+leak 1 -3 9 5
fire+lift 1 9 7 -3 18 -3
fire+little 1 -12 2 -2 9 3 13 6 15 -2 18 11
fire+loose 6 -3 14 3
fire+lying 1 -5 14 7
fire+masonry 6 -2 14 9 18 -6
fire+much 1 2 9 4 14 5 18 -9
fire+nobody 1 -10 16 12
fire+noise 1 -5 14 2 18 7
fire+not-leave 18 2
fire+not-open 9 -2 15 2
fire+not-stop 0 4
fire+not-work 1 2
fire+old 1 14 18 -8
fire+open 14 9 17 6 18 -11
fire+paper 1 -4 9 -3 14 -2 18 13
fire+past 1 -20 11 2 14 20 16 2 18 9
fire+person 0 3 1 14 10 -3 14 -7 16 -6 17 -5 18 7
fire+power 2 -4 10 4
fire+room 1 2 11 3 14 5 18 -2
fire+routine 1 -20 2 -3 13 3 15 7 17 5 18 13
fire+socket 2 -2 10 3
fire+street 1 13 6 -4 14 2 15 3 18 -9
fire+supposed 0 2 1 -6 2 -2 9 4 10 2 14 5
fire+surface 1 -5 14 7
fire+vehicle 1 5 15 2
fire+wall 1 2 14 11 16 -6 18 -5
fire+way 1 4 14 11 16 -2 18 -5
fire+we 1 4 8 3 10 -3 12 -2 14 -2 16 -2 17 -8 18 15
fire+work 1 6 13 -4
fitting+flood 9 -5 14 8
fitting+floor 6 18 9 3 14 -15 16 -2
fitting+flow 14 4
fitting+gas 0 -3 9 3 14 9 18 -5
fitting+gush 7 -4 9 9 14 -2
fitting+heater 11 5 14 -2
fitting+hedge 14 2 16 11 18 -6
fitting+help 3 -2 14 7 18 -3
fitting+hot 1 10 2 -4 11 -2
fitting+ill 1 10 14 -2 18 -2
fitting+injured 4 -6 14 5 18 4
fitting+inside 1 -3 5 -10 10 3 13 5 14 -8 16 4 18 19
fitting+intruder 8 13 14 -6 15 -5
fitting+key 14 -3 15 12 18 -3
fitting+lamp 10 4 18 -2
fitting+leak 9 7 18 -2
fitting+lift 12 -4 16 7
fitting+lit 10 4 18 -2
fitting+little 6 -2 9 3 14 12 16 -3 18 -2
fitting+lock 8 -5 14 -20 15 30
fitting+loose 2 4 6 -6 10 -2 14 16 18 -3
fitting+lying 16 9 18 -5
fitting+masonry 6 8 14 5 16 -4
fitting+meter 9 3 14 -2
fitting+move 1 -2 14 -4 18 13
fitting+much 1 12 14 9 16 -2 18 -9
fitting+nobody 14 6 18 -4
fitting+noise 14 -4 17 17 18 -5
fitting+not-close 1 -4 14 23 16 -2 18 -6
fitting+not-leave 5 15 14 -3 18 -5
fitting+open 0 6 3 -2 10 -3 11 7 14 8 16 -4 18 -6
fitting+paper 14 10 18 -7
fitting+past 9 -5 14 10
fitting+person 1 25 4 12 5 10 7 -2 8 -6 9 -2 10 -3 11 -2 12 -2 14 -5 15 -2 16 -6 18 -12
fitting+piece 6 -2 10 -2 14 17 16 -2 18 -5
fitting+pipe 14 3 18 -2
fitting+room 1 -5 4 -2 5 27 8 3 10 -2 14 3 15 -2 16 -2 17 -2 18 -12
fitting+routine 9 -2 14 17 18 -9
fitting+safety 14 4 18 -2
fitting+shock 2 6 14 -3
fitting+smoke 1 12 14 -2 18 -2
fitting+soon 6 14 14 -9
fitting+spark 1 7 2 -2
fitting+squeak 5 9 14 -6
fitting+street 7 -4 9 11 14 3 18 -6
fitting+stuck 5 -4 9 -2 10 -2 14 32 16 -2 18 -12
fitting+surface 6 -3 9 -2 14 18 16 -2 18 -4
fitting+tree 1 6 9 -2 14 -5 16 18 18 -10
fitting+vehicle 6 -4 7 -2 9 5 14 12 15 -8
fitting+wall 2 10 6 -2 10 -3 14 -3
fitting+water 7 -3 9 8 14 -3
fitting+way 1 -2 3 -2 6 5 10 -3 14 17 16 -3 18 -6
fitting+we 1 4 5 7 6 -2 7 -2 11 2 13 2 14 5 17 -2 18 -7
fitting+wet 9 7 14 -4
fitting+wire 2 -8 10 -2 14 17 18 -2
flood+floor 1 -2 7 -2 12 7
flood+flow 7 4 9 -2
flood+furniture 14 -2 16 7 18 -3
flood+gas 1 -2 12 -2 18 5
flood+heater 9 -2 11 5 14 -2
flood+hedge 7 -8 9 20 16 -4 18 -3
flood+help 7 9 9 -6
flood+inside 7 3 9 -2
flood+lift 1 -2 7 -3 12 7
flood+move 7 4
flood+much 7 11 9 -6 16 6 18 -6
flood+noise 7 2
flood+not-stop 7 6 9 -4
flood+paper 7 12 9 -4 14 -2 16 3 18 -5
flood+past 6 -2 7 -12 9 2 11 3 12 -2 14 12 18 2
flood+person 7 12 9 -7
flood+pipe 7 15 9 -6
flood+rain 7 -6 9 16 14 -2
flood+room 7 16 11 -2 13 -3 14 -3 18 4
flood+routine 7 -2 9 -4 14 4 16 5
flood+sewage 7 11 9 -10
flood+socket 2 13 7 -5 9 -2 10 -5
flood+street 7 -17 9 40 14 -5 16 -3 18 -7
flood+stuck 16 4 18 -3
flood+supposed 7 -2 9 19 14 -4 16 -5 18 -6
flood+surface 7 -4 9 -4 14 12
flood+tree 6 -3 16 3
flood+water 7 2 9 3 18 -2
flood+way 6 -3 7 17 9 15 14 -3 16 -16 18 -3
flood+we 1 -2 7 18 9 4 12 -2 14 -2 16 -2 18 -8
flood+wet 9 -3 14 16 18 -8
floor+flow 7 12 9 -9
floor+gas 9 3 14 -2
floor+gush 7 9 9 -8
floor+help 14 7 18 -2
floor+ill 14 6 18 -6
floor+injured 4 -5 12 8 14 -4 16 6 18 -2
floor+inside 7 -5 16 6
floor+lamp 12 2
floor+leak 7 -7 9 12 13 -2 14 -2
floor+lift 1 -2 4 -4 5 6 7 -3 10 -2 12 17 14 -2 18 -3
floor+little 5 -2 7 -8 9 11 12 10 18 -4
floor+loose 1 5 6 -11 14 9 16 -2
floor+masonry 6 -3 14 8 16 -3
floor+move 14 6 18 -6
floor+much 7 34 9 -19 14 -3
floor+news 7 4 9 -4
floor+nobody 6 -4 14 4
floor+noise 16 3
floor+not-close 7 4 9 -5 14 -3 16 -5 18 16
floor+not-move 5 13 12 -12
floor+not-open 7 5 9 -5
floor+not-stop 6 -2 7 3
floor+not-work 1 -3 4 22 7 -3 10 -2 12 4 14 -2 16 -2 17 -2 18 -8
floor+old 14 -5 16 7
floor+open 7 5 9 -6 14 -2 16 12
floor+paper 6 -4 14 5
floor+person 3 -7 4 14 5 -2 10 -2 12 4 14 -2 16 -2 17 17 18 -12
floor+room 3 -7 5 -2 6 3 7 5 9 -3 10 -7 11 -2 12 -3 13 6 14 -9 15 -2 16 -4 17 12 18 14
floor+routine 4 -4 9 2 12 9 14 7 18 -9
floor+sewage 7 -7 9 -5 16 16
floor+smell 9 -2 14 -5 16 -7 18 25
floor+smoke 1 6 6 -5
floor+soon 6 10 14 -7
floor+squeak 9 -2 10 -2 12 -3 13 -2 14 38 15 -3 16 -2 17 -2 18 -14
floor+street 14 -2 16 2
floor+stuck 4 7 9 -2 10 -6 12 -2 13 7 18 -2
floor+supposed 7 2 9 -2
floor+surface 14 -8 16 12
floor+tree 6 4 14 -3
floor+wall 6 -2 7 3
floor+water 7 11 9 -4 16 4
floor+way 6 -7 7 -8 9 -2 14 5 16 15
floor+we 4 -4 5 3 12 4 14 2 15 16 18 -14
floor+weapon 3 -5 18 6
floor+wet 7 8 9 2 14 -7 16 8 18 -3
floor+work 7 -6 9 6 10 -5 13 7
flow+food 7 4
flow+gush 9 2
flow+heater 7 2 9 -4 11 17 14 -3 18 -6
flow+help 6 5 13 2 16 -3
flow+hot 7 -8 9 8
flow+injured 4 15 7 -4 9 3 12 -3 17 -4 18 -4
flow+inside 9 22 14 -2 18 -9
flow+key 1 -2 2 9 9 6 15 -7
flow+lamp 1 4 2 10 7 -2 9 -4 10 -8
flow+leak 7 9 9 -5 11 -2
flow+leave 7 8 9 -8
flow+lift 7 7 9 -4
flow+little 6 3 7 -10 9 6 15 -2 16 -3 18 10
flow+loose 2 2 6 4 16 -3
flow+masonry 9 2 14 -4 17 6 18 -2
flow+much 4 2 9 3 15 -2 16 -4 17 3 18 4
flow+news 4 3 7 6 9 -3 18 -3
flow+nobody 7 2 9 -4 15 -2 18 6
flow+noise 4 7 7 -8 12 -3 17 5
flow+not-close 7 7 9 -7
flow+not-open 7 -3 9 3
flow+not-stop 7 5
flow+not-work 9 -2 15 -2 18 7
flow+open 2 6 7 6 9 -9 10 -4 17 3
flow+paper 9 3 18 -4
flow+past 11 6 18 -3
flow+person 3 8 4 7 7 -10 12 -3 14 -5 17 19 18 -8
flow+pipe 7 6 9 -3
flow+rain 9 9 16 -5
flow+room 4 -3 7 6 9 4 11 7 14 -2 18 -5
flow+routine 9 14 18 -9
flow+sewage 7 6 9 -3
flow+smoke 1 14 2 -8 13 -4
flow+socket 1 -2 2 8 9 5
flow+spark 2 11 15 -7
flow+spill 7 5 9 -5
flow+street 7 3 14 -2 16 -2 17 3
flow+stuck 9 7
flow+supposed 7 6 9 8 18 -6
flow+surface 14 4
flow+tree 6 5 16 -3
flow+vehicle 9 4 14 -4 17 6 18 -3
flow+wall 7 12 9 -6
flow+water 2 7 7 22 9 -9 10 -4 11 -2 14 -2 17 -2 18 -4
flow+way 2 -2 7 13 9 -18 12 -2 14 -5 17 21
flow+we 6 3 7 4 8 -2 9 -6 14 -2 15 -3 16 -4 17 -2 18 14
flow+weapon 3 11 9 5 18 -11
flow+wet 7 15 9 -11
flow+wire 2 4
flow+work 9 2
food+key 15 8 18 -6
food+lamp 1 4 10 -2
food+lift 5 -2 12 6 18 -3
food+loose 6 8 14 -7
food+masonry 6 5 14 -4
food+open 6 5 14 -4
food+room 14 -2 15 3 18 5
food+safety 12 -3 18 5
food+street 14 11 18 -7
food+stuck 15 5 18 -3
food+supposed 7 4 15 13 18 -9
food+we 1 4 4 -2 5 5 10 -3 15 2
furniture+lying 16 17 18 -7
furniture+much 14 -2 16 7 18 -3
furniture+old 16 9 18 -4
furniture+paper 9 -2 14 -2 16 10 18 -4
furniture+person 1 4 4 -2 16 12 18 -6
furniture+smell 1 -4 2 4
furniture+socket 1 -7 2 7
furniture+we 1 12 18 -5
gas+gush 0 14 7 -2 18 -10
gas+heater 0 -8 9 -2 11 12 14 -2 15 -3 18 11
gas+hedge 14 7 18 -3
gas+help 0 -4 9 -3 11 4 13 -3 14 -2 16 4 18 6
gas+hiss 0 9 11 -5
gas+hot 0 3 11 2 13 -3
gas+inside 5 2
gas+key 11 9 15 -3 18 -3
gas+lamp 0 -3 10 2 13 6 18 -2
gas+leak 0 24 11 -8 13 -7 18 -2
gas+lift 12 -3 13 6
gas+little 9 3 14 -2 18 -2
gas+loose 18 3
gas+lying 0 4 7 -4
gas+masonry 6 -3 18 5
gas+meter 0 -9 6 -2 13 3 16 2 17 3 18 9
gas+move 0 7 6 -2 14 -4
gas+much 0 9 9 5 13 -3 14 -2 16 -6 18 2
gas+news 0 2 9 -2 14 -4 18 5
gas+nobody 6 -3 14 5 18 -2
gas+noise 0 7 17 -5
gas+not-close 14 7 18 -2
gas+not-open 0 -6 10 -6 18 14
gas+not-stop 0 17 1 -2 7 -2 9 -2 13 -3 18 -2
gas+not-work 13 9 18 -4
gas+old 18 3
gas+open 0 7 7 8 9 -3 11 2 14 -3 16 -2 18 -6
gas+paper 0 -4 8 -2 9 4 11 8 16 3
gas+past 8 -2 9 6 14 4 16 5 18 -9
gas+person 0 27 9 -4 10 -4 12 -2 14 -2 17 -2 18 -7
gas+pest 14 -2 16 6 18 -3
gas+piece 0 6 6 -2 14 -3
gas+pipe 0 17 3 3 6 -2 7 5 9 -8 10 -2 11 -3 13 -3 14 -2 16 -3 18 2
gas+power 0 -4 9 -2 11 16 13 -4
gas+ringing 0 -2 15 5 18 -2
gas+room 0 -16 11 -5 14 -3 17 3 18 25
gas+routine 0 -7 8 -2 9 3 13 3 14 6 16 2 17 3 18 -3
gas+safety 13 2 14 4 18 -2
gas+smell 0 20 7 -4 13 5 16 -7 18 -5
gas+soon 0 -4 3 4 7 8 9 -3 18 -3
gas+spark 12 -5 13 9
gas+stop 1 -3 12 -3 16 5 18 4
gas+street 0 9 6 -2 10 6 14 -7 15 3 16 -5 18 3
gas+tobacco 0 -8 16 11 18 -2
gas+tree 9 6 14 2 16 -2
gas+vehicle 14 -4 18 6
gas+wall 6 -3 14 5
gas+water 9 6 11 5 13 -3 18 -7
gas+way 0 -6 3 2 7 -3 10 4 14 4 16 4 18 -3
gas+we 0 7 1 -4 11 5 12 -3 13 -2 14 -2 16 -2 17 3 18 3
gas+wet 7 12 9 -2 14 -2 18 -4
gas+work 0 -12 10 7 13 9 15 3
gush+heater 7 4 11 -2
gush+help 7 6 18 -2
gush+hot 7 -5 9 5
gush+lamp 10 4 12 -2
gush+leak 7 7 9 -7
gush+lift 10 4 12 -2
gush+move 7 9 9 -2 17 -2 18 -3
gush+much 7 2
gush+noise 7 4 9 -4
gush+not-close 7 16 9 -11
gush+open 7 4 9 -3
gush+person 7 3 9 4 10 3 12 -2 18 -5
gush+pipe 7 16 9 -13
gush+rain 7 -3 9 5
gush+room 7 24 17 -2 18 -8
gush+routine 9 5 18 -5
gush+street 7 7 9 5 14 -4 17 -2 18 -2
gush+tree 7 4 9 -4
gush+vehicle 7 -6 9 13 14 -3 18 -2
gush+wall 7 4
gush+water 0 3 7 -3 9 -11 10 2 12 -2 14 -3 17 5 18 15
gush+way 6 -2 7 22 9 -2 12 -2 15 -2 16 -3 18 -2
gush+we 7 3 9 4 17 -2 18 -2
gush+wet 7 12 9 -5 17 -2 18 -3
heater+help 0 4 7 7 11 -2 18 -5
heater+hiss 0 -3 11 11 18 -3
heater+hot 0 -4 1 -2 11 22 18 -4
heater+ill 0 23 1 -6 9 -2 11 -7
heater+injured 11 13 18 -4
heater+key 11 14 15 -4 18 -5
heater+lamp 0 2 10 -3 11 10
heater+leak 0 3 7 8 9 -9 11 13 14 -2 18 -3
heater+leave 7 -3 11 5
heater+lifeless 0 17 4 -12 11 -4
heater+little 9 -7 11 15 18 -2
heater+loose 11 9 14 -3 18 -2
heater+much 0 5 7 6 9 2 11 -3 18 -2
heater+news 7 5 11 -4
heater+nobody 11 -5 16 7
heater+noise 7 6 11 17 17 -11 18 -3
heater+not-stop 11 8 18 -3
heater+not-work 7 -4 9 8 10 -3 11 18 18 -9
heater+open 11 10 14 -2 18 -4
heater+paper 0 -3 7 -3 11 18 18 -5
heater+past 9 -2 11 4 14 -2
heater+person 0 15 1 -3 4 -10 7 5 9 -3 10 -2 11 18 16 -3 18 -10
heater+pipe 0 -3 2 -3 7 5 9 -6 11 17 17 -2
heater+power 0 -4 11 10
heater+rise 0 2
heater+room 0 13 1 -2 9 -3 10 -2 11 -3 14 -2 18 7
heater+routine 7 6 9 -2 10 -2 11 24 14 -6 17 -2 18 -12
heater+safety 11 2
heater+shock 2 4 11 -3
heater+smell 0 5 11 12 16 -13
heater+spark 2 -4 10 -3 11 13
heater+sulphur 0 2
heater+supposed 0 9 1 -7
heater+tree 11 -5 16 7
heater+water 7 12 9 3 11 -6 16 -5
heater+way 7 5 9 -2
heater+we 0 15 1 -2 4 -9 11 10 18 -6
heater+wet 7 15 9 -6 11 -3 16 -4
heater+work 0 7 11 -3
hedge+injured 4 -5 16 13 18 -4
hedge+lamp 10 -11 14 28 16 -9 18 -4
hedge+loose 6 -4 14 -10 16 25 18 -3
hedge+much 6 6 10 -6 14 8 16 -7
hedge+news 6 -4 16 5
hedge+open 14 -3 16 15 18 -7
hedge+person 4 -2 6 -8 16 9 18 3
hedge+pipe 14 4 18 -2
hedge+room 16 7 18 -5
hedge+routine 14 2 16 2 18 -2
hedge+safety 14 4 18 -2
hedge+smell 16 3
hedge+street 2 -2 6 14 9 -7 10 -3 14 -9 16 25 18 -12
hedge+supposed 10 -6 14 9 16 -2
hedge+tree 6 -4 9 -2 10 -9 14 11 16 9 18 3
hedge+way 4 -3 6 -13 14 -7 16 22 18 12
hedge+we 10 -4 14 2 16 -4 18 8
help+hotWater 9 7 11 -3
help+ill 0 4 11 -2
help+inside 5 -5 12 9
help+intruder 8 3 9 -3 15 -2 18 5
help+key 15 8 18 -4
help+lamp 1 7 2 -4 9 -2 10 18 14 -3 18 -7
help+leave 10 -2 11 12 18 -6
help+lift 4 -7 5 18 14 -5 18 -2
help+lit 2 -4 9 -2 10 8
help+little 6 7 8 -2 11 -2 15 9 16 -5 18 -4
help+lock 9 -3 15 7
help+loose 6 4 14 5 16 -4
help+lying 4 -5 14 10 16 3 18 -3
help+masonry 4 -2 6 -8 14 7 16 5
help+meter 9 4
help+move 3 -4 7 6 9 -2 17 -2 18 3
help+much 0 6 3 -5 6 2 7 -5 9 3 11 -2 12 -2 14 3 15 -2 16 -5 17 7 18 4
help+news 4 -4 5 5
help+noWater 9 13 18 -8
help+nobody 5 -3 12 5 15 -2 18 3
help+noise 7 2 17 3 18 -3
help+not-hold 8 3
help+not-open 5 7 12 -5 13 2
help+not-work 9 -3 11 5 15 -2 18 7
help+old 14 2
help+open 3 -2 6 -5 14 12 16 -2 18 -2
help+paper 14 -2 16 5 18 2
help+past 1 -10 11 4 12 8 14 -2 16 8 18 -3
help+person 3 13 4 10 5 6 9 4 10 -4 11 5 12 -8 14 -3 17 -3 18 -15
help+pest 14 -3 16 9 18 -4
help+pipe 7 14 9 4 10 -2 11 -7 17 -2 18 -3
help+power 10 16 11 2 13 -2 18 -9
help+ringing 3 7 4 18 7 -2 10 -3 14 -2 16 -2 18 -7
help+room 4 7 5 -6 11 26 14 -3 17 -2 18 -13
help+routine 7 3 9 -4 10 5 11 -5 14 3 16 3 18 -3
help+sewage 7 8 9 -8
help+smell 0 2
help+squeak 14 7 18 -2
help+street 6 -8 9 -3 14 36 16 -3 18 -13
help+stuck 5 -5 12 6
help+supposed 9 5 11 -2
help+threat 3 -4 18 6
help+tree 2 -6 6 9 7 -4 9 -14 10 5 11 -2 13 2 14 2 15 -2 16 -5 17 2 18 16
help+vehicle 9 -5 10 -3 15 -4 17 7 18 9
help+wall 3 9 4 4 7 -2 16 -2 17 -3
help+water 2 -6 7 -11 9 2 10 2 14 5 15 -2 17 6 18 11
help+way 4 -5 10 5 16 8 18 -2
help+we 0 2 3 6 5 2 7 -3 9 9 12 -2 15 4 16 -3 17 3 18 -11
help+wet 7 6 18 -2
help+work 12 10 14 -7
hiss+hot 0 4 11 -3
hiss+ill 0 8 18 -2
hiss+meter 0 13 16 -2 18 -8
hiss+person 0 4 11 -3
hiss+pipe 0 28 9 -5 10 -2 11 -6 14 -2 18 -4
hiss+room 0 6 11 -5
hiss+smell 0 16 13 -2 16 -2 18 -8
hiss+soon 0 6 18 -5
hiss+supposed 0 6 18 -5
hiss+water 0 10 13 -4
hiss+we 0 6 18 -5
hold+hot 2 5 6 -3
hold+inside 5 7 18 -5
hold+person 6 8 10 -2 14 -2 16 -4 17 -2 18 9
hold+routine 14 -2 15 -2 18 13
hold+socket 2 3 6 -2
hold+street 6 16 14 -5 18 -3
hold+stuck 5 7 18 -5
hold+water 6 7 18 -4
hold+way 6 -3 14 -2 16 -4 17 -2 18 16
hold+we 5 6 6 4 18 2
hot+lamp 2 5 10 14 11 -3 16 -2 18 -6
hot+lift 13 6 18 -2
hot+loose 9 7 16 -3
hot+masonry 2 2
hot+much 7 -5 9 5
hot+noise 1 6 2 -3 17 3 18 -2
hot+person 2 7 9 -2 10 -6 11 8 17 2 18 -3
hot+pipe 0 -2 9 -2 11 13 13 -4 14 -2
hot+power 0 -3 11 11 13 -3
hot+room 1 21 2 2 10 -2 11 2 14 -10 16 -2 18 -4
hot+routine 2 -6 10 7
hot+smell 1 3 2 5 10 -4
hot+socket 2 19 6 -3 10 -8 11 -2
hot+spark 1 15 2 -6 11 -2
hot+squeak 2 4 10 -2
hot+wall 1 17 14 -8 18 -3
hot+water 7 -6 9 8 14 -2
hot+way 1 9 16 -2 18 -5
hot+we 0 -2 1 11 7 -3 9 3 11 4 16 -2 18 -7
hot+wet 7 -5 9 5
hot+wire 2 -6 10 7
hot+work 9 7 16 -3
hotWater+little 9 -8 11 10
hotWater+much 9 6 11 -3
hotWater+news 3 -6 9 9 18 -2
hotWater+paper 9 -2 18 4
hotWater+past 9 19 11 -2 14 -2 18 -12
hotWater+pipe 7 8 14 -2 18 -2
hotWater+room 9 23 11 -8 18 -6
hotWater+street 7 5 9 -2
hotWater+we 9 29 11 -6 14 -3 18 -15
ice+much 6 8
ice+not-work 6 7
ice+way 6 14 16 -4
ill+lamp 0 2 10 4 14 -3
ill+monoxide 0 6
ill+move 0 -8 9 4 10 2 14 2 15 2 18 3
ill+much 0 2 1 5 11 -3 16 2
ill+noise 0 2 17 5 18 -3
ill+person 0 3 11 3 15 2 18 -2
ill+pipe 0 8 18 -2
ill+ringing 0 6
ill+rise 0 4 11 -2
ill+room 10 4 14 -3
ill+routine 0 -6 9 2 10 2 14 2 18 2
ill+smell 0 -10 9 8 16 3
ill+smoke 1 6
ill+squeak 14 9 18 -8
ill+supposed 0 9 1 -7
ill+we 0 7 1 5 7 -2 11 -4 18 -2
ill+work 0 5 11 -2
injured+inside 14 -2 16 -2 18 6
injured+key 4 -2 11 -2 15 7
injured+little 9 4 18 -4
injured+loose 6 -4 14 5
injured+lying 4 26 14 -8 16 -2 18 -6
injured+masonry 4 13 6 -4 15 -2 18 -4
injured+much 4 19 12 -2 14 3 15 -2 16 -2 17 -2 18 -5
injured+news 4 4 17 -2
injured+noise 4 8 12 -3 17 -3
injured+not-work 13 5 15 -5
injured+old 14 -8 16 12
injured+open 16 4 18 -3
injured+paper 4 -9 9 3 12 6 14 2 18 4
injured+person 4 -2 7 -2 12 3 14 9 15 -4 18 5
injured+railing 14 5 16 -3
injured+room 13 5 15 -5
injured+routine 4 -4 12 8 14 -2 18 2
injured+safety 12 -3 18 7
injured+spark 4 -2 11 -2 15 7
injured+street 4 19 14 -4 16 -2 18 -2
injured+supposed 4 -13 6 -4 11 -2 13 3 14 13 16 -2 17 3 18 3
injured+surface 16 10 18 -4
injured+tobacco 16 4 18 -3
injured+vehicle 4 3 14 -2 16 -3 18 5
injured+wall 4 3 14 4 16 -4
injured+water 9 4 18 -4
injured+way 4 -2 6 -3 11 -2 14 -6 15 2 16 15 17 2
injured+we 4 -7 12 -4 14 -4 16 -2 18 24
injured+work 18 2
inside+lamp 5 5 18 -3
inside+lift 5 4
inside+lit 10 4 18 -2
inside+loose 5 27 6 -2 9 -2 10 -3 14 -2 18 -13
inside+lying 16 9 18 -5
inside+much 5 7 9 3 18 -7
inside+noWater 9 7 18 -3
inside+nobody 5 -8 12 18 18 -7
inside+not-open 5 9 16 -3 18 -3
inside+not-work 5 19 12 -10 16 -3 18 -3
inside+open 5 -4 7 -4 10 3 16 4 18 4
inside+paper 9 7 18 -4
inside+person 4 4 5 9 12 -6 14 -2
inside+pipe 5 2
inside+safety 14 5 18 -2
inside+sewage 7 -5 16 6
inside+squeak 14 5 18 -2
inside+street 14 -2 16 -2 18 6
inside+stuck 5 4 10 -2 12 14 18 -11
inside+water 9 8 18 -4
inside+way 7 3 9 -2
inside+we 1 -3 2 4 4 3 5 22 6 -2 7 -2 9 -3 10 -2 11 -2 12 -4 14 -5 15 -2 17 -2
intruder+lamp 10 6 18 -3
intruder+lock 9 -4 10 3 14 2 15 -9 18 18
intruder+much 8 3
intruder+nobody 9 -2 15 -2 18 7
intruder+noise 1 -2 8 11 9 -2
intruder+not-close 8 26 14 -17 17 -2
intruder+not-hold 8 11 14 -2 18 -3
intruder+not-work 8 8 9 -2 15 -4 18 5
intruder+open 15 6 18 -2
intruder+past 14 -5 15 -8 18 16
intruder+person 8 4 14 -2
intruder+room 8 13 14 -12 17 2
intruder+routine 8 -3 14 -3 15 12
intruder+street 9 -3 10 -3 14 4 15 -2 18 11
intruder+vehicle 8 -7 9 -4 14 -5 15 35 16 -3 18 -4
intruder+way 1 -2 3 2 8 5 9 -3 14 6 18 -2
intruder+we 1 -2 8 15 9 -2 14 -2 16 -2
intruder+weapon 3 9 8 -3 18 -3
intruder+work 8 3
key+loose 15 6 18 -3
key+masonry 14 -5 15 6
key+move 15 3
key+much 1 3 5 2 15 3 16 -2 18 -5
key+news 1 -3 15 3
key+nobody 1 6 15 -2 16 -3
key+noise 15 2
key+not-open 9 -4 14 -2 15 18 18 -5
key+not-work 1 4 9 -4 10 -4 12 -2 13 -2 14 -2 15 27 16 -4 18 -5
key+old 15 6 18 -3
key+open 8 24 14 -3 15 -13
key+paper 3 -2 15 9 18 -4
key+past 15 2
key+person 1 -3 3 -3 10 -2 14 -2 15 5 16 -2 18 14
key+railing 14 -5 15 6
key+rain 2 5 15 -3
key+room 1 2 15 20 16 -2 18 -11
key+routine 9 -2 10 -2 14 -5 15 25 18 -10
key+safety 15 6 18 -6
key+shock 2 8 15 -4
key+smoke 1 3 16 -2
key+socket 9 7
key+soon 15 3
key+spark 2 9 4 -2 11 -3 15 5
key+squeak 10 32 14 -3 15 -19 18 -2
key+street 8 -3 9 -7 14 -4 15 24 18 -4
key+stuck 9 4 14 -2 15 11 18 -6
key+supposed 2 2 4 -2 9 -2 11 -2 15 7
key+trapped 5 5 15 -4
key+tree 15 2
key+vehicle 9 -2 15 13 18 -4
key+way 4 -2 11 -2 15 7
key+we 2 5 5 5 6 -2 15 14 18 -13
lamp+leak 2 16 7 -9 9 -4
lamp+lift 5 -6 10 10 12 12 14 -2 16 -2 18 -3
lamp+lit 2 -6 9 -3 10 21 13 7 14 -2 16 -2 18 -6
lamp+lock 8 -2 10 5
lamp+loose 2 4 5 5 10 -7
lamp+lying 1 6 10 -5
lamp+masonry 10 15 14 -5 18 -4
lamp+meter 0 -5 10 7
lamp+move 10 4 18 -2
lamp+much 1 -5 2 5 7 -3 9 -4 10 12 14 5 16 -2 18 -5
lamp+news 2 -6 10 6
lamp+nobody 10 4 14 -3
lamp+noise 11 3
lamp+not-move 5 14 10 -4 12 -9
lamp+not-work 2 -3 9 -3 10 25 13 -4 14 -2 15 -2 18 -6
lamp+old 13 2
lamp+open 1 5 2 4 9 -2 10 7 14 -2 18 -4
lamp+paper 10 3 11 2
lamp+person 1 5 2 -2 4 -2 5 -3 6 -2 9 -2 10 19 11 2 12 4 14 -3 16 -3 18 -7
lamp+pipe 9 -2 10 20 11 -3 18 -5
lamp+power 10 6
lamp+railing 10 4 18 -2
lamp+rain 2 11 7 -7 10 -2
lamp+ringing 10 9 18 -4
lamp+room 0 -6 10 21 11 3 14 -5 18 -5
lamp+routine 0 -4 10 9 14 -2 18 3
lamp+safety 13 3 18 -2
lamp+shock 2 2 10 -2
lamp+smell 0 3 2 6 10 -5
lamp+smoke 1 13 2 -6 10 -4
lamp+socket 2 7 10 3 18 -2
lamp+soon 6 -3 10 8 18 -3
lamp+spark 2 -2 10 7 11 7 15 -2
lamp+squeak 2 -3 10 5
lamp+street 2 5 8 -2 10 25 13 -2 14 -4 15 -2 16 -3 18 -9
lamp+stuck 1 -5 5 -9 10 16 12 10 14 -2 18 -4
lamp+supposed 2 26 10 -12 11 -2 14 4 15 -2 16 -2 18 -7
lamp+surface 1 2
lamp+touch 2 4 10 -3
lamp+tree 1 -5 2 -5 9 -2 14 18 16 8 18 -9
lamp+vehicle 10 24 13 -2 14 -2 18 -12
lamp+wall 2 10 10 -9
lamp+water 2 17 7 -5 9 -8 10 2 12 -2
lamp+way 0 -5 1 -2 2 7 6 -4 10 34 11 -2 12 -2 14 -4 16 -3 18 -8
lamp+we 0 2 1 -4 5 5 6 -2 10 -8 11 -2 12 4 14 2 16 18 18 -6
lamp+wire 2 6
lamp+work 10 4
leak+leave 7 -3 11 5
leak+little 1 -5 7 -5 9 7 11 2 13 5 14 8 18 -4
leak+meter 9 3 14 -2
leak+much 1 -3 2 5 7 12 9 -6 11 -2
leak+news 0 3 9 -2
leak+not-work 11 2
leak+paper 7 -2 9 8 11 3 18 -8
leak+past 7 -2 14 2
leak+person 0 6 9 4 18 -8
leak+pipe 7 -3 9 26 14 -2 18 -10
leak+rain 2 11 6 -2 7 6 9 -5 10 -3 14 5 18 -5
leak+room 2 -2 7 18 14 -3 18 -4
leak+routine 0 4 9 20 11 3 14 -4 18 -14
leak+safety 9 3 11 2
leak+street 9 3
leak+stuck 9 5 18 -2
leak+supposed 1 -5 9 8
leak+surface 9 -2 14 6
leak+vehicle 1 -3 9 5
leak+water 2 7 7 -5 13 7 18 -2
leak+way 7 5 9 -2
leak+we 0 2 9 5 14 6 18 -10
leak+wet 7 8 14 -4 18 -2
leak+work 7 -6 9 6
leave+lift 5 11 12 -5 16 4 18 -5
leave+much 5 -3 9 -4 18 12
leave+paper 2 -3 7 -3 9 -6 10 4 11 3 18 8
leave+person 1 -2 14 5
leave+smell 1 2 5 -6 16 6
leave+smoke 1 2
leave+socket 2 -3 10 20 14 -2 16 -2 18 -8
leave+vehicle 9 -6 15 -2 18 12
leave+wall 2 3 10 -2
leave+water 7 6 9 -13 18 9
leave+we 2 -3 5 28 10 3 12 -4 16 -2 18 -13
leave+wet 7 8 9 -8
leave+wire 2 5 10 -4
lifeless+lift 4 10 5 -3 12 -4
lifeless+lying 4 10 16 -8
lifeless+move 4 2
lifeless+person 0 12 1 -2 4 12 5 -2 11 -4 12 -3 16 -3 18 -3
lifeless+way 4 14 16 -6
lifeless+we 0 10 4 -2 11 -3
lift+little 5 -3 9 -2 12 15 14 -3 18 -2
lift+loose 2 -5 5 -2 10 4 12 14 14 -2 16 -2 18 -5
lift+masonry 5 -2 12 7 14 6 16 -8
lift+meter 7 -2 12 6 18 -2
lift+move 5 2 12 5 18 -2
lift+much 5 -2 9 -2 10 -2 12 25 14 -3 16 -2 18 -7
lift+news 4 -2 5 3 6 -3 12 3
lift+nobody 5 -5 12 25 16 -2 18 -9
lift+noise 2 -4 10 3 12 17 17 -3 18 -4
lift+not-close 5 -2 8 -8 12 19 14 -7
lift+not-hold 10 -2 12 11
lift+not-leave 5 5 12 -2
lift+not-move 5 10 10 -5 12 17 16 -3 18 -9
lift+not-open 5 10 12 -8
lift+not-work 1 -3 5 2 7 -3 10 -4 12 30 13 -2 18 -10
lift+old 5 17 12 -11 16 -2
lift+open 5 -4 7 2 12 5
lift+paper 9 -2 12 -2 16 12 18 -5
lift+past 5 -7 12 18 14 -2 18 -5
lift+person 0 -2 1 -2 2 -2 3 -4 4 -3 5 15 7 -3 9 -3 11 -2 12 5 13 2 14 3 15 -2 16 4 18 -3
lift+railing 12 7 18 -5
lift+ringing 5 20 12 -9 16 -2 18 -4
lift+room 5 -2 12 6 14 9 16 -6 18 -3
lift+routine 4 -4 5 -3 10 -3 12 35 14 -4 15 -2 16 -3 18 -10
lift+safety 12 -4 18 6
lift+smell 5 -7 12 -7 16 25 18 -7
lift+smoke 1 8 12 -4
lift+socket 2 -6 10 6
lift+spark 2 11 10 -2 12 -9 13 4
lift+squeak 5 -3 6 -4 9 -2 10 -2 12 33 14 -5 16 -2 17 -2 18 -5
lift+stuck 5 13 14 -2 18 -2
lift+supposed 18 2
lift+tobacco 7 -2 9 -4 12 -5 16 15
lift+trapped 5 6 12 -4
lift+vehicle 18 2
lift+wall 12 8 14 -3 16 -2
lift+water 7 3 9 -6 10 3 16 5 18 -2
lift+way 5 -3 7 8 9 -4 12 11 14 -3 16 -3 18 -3
lift+we 2 -3 4 -3 5 34 9 -2 10 -3 12 -3 14 -3 15 -2 16 -2 18 -9
lift+weapon 3 -5 18 6
lift+wire 2 -6 10 6
lift+work 5 -2 12 16 14 -8
lightning+news 2 9 18 -4
lightning+spark 2 12 18 -4
lightning+we 2 9 18 -3
lightning+work 2 6 18 -2
lit+loose 13 2
lit+move 10 4 18 -2
lit+old 13 2
lit+open 10 6 18 -2
lit+tree 2 -4 9 -2 10 7
lit+water 2 -4 9 -2 10 7
lit+way 10 2 16 -2
lit+we 5 -2 10 8 18 -3
little+lock 8 -3 9 -4 10 -2 14 -7 15 43 17 -2 18 -16
little+loose 2 2 6 6 16 -3
little+masonry 14 9 16 -3
little+meter 9 3 14 -2
little+much 1 -2 7 -7 9 7 15 -2 18 7
little+news 9 4 18 -4
little+nobody 9 -2 15 -2 18 7
little+noise 1 -4 14 -2 18 8
little+not-leave 18 2
little+not-open 13 2
little+not-work 9 -3 11 2 15 -2 18 6
little+open 17 7 18 -2
little+paper 9 3 18 -4
little+past 9 3
little+person 1 -4 4 -2 6 -8 9 10 11 -3 14 21 16 -3 17 -7 18 2
little+pipe 7 -2 9 4 11 6 14 -2 18 -2
little+rain 7 -6 14 15 18 -3
little+room 7 -5 9 8
little+routine 1 -9 2 -2 11 2 13 6 14 -2 17 6
little+safety 11 2
little+socket 2 -2 9 -3 10 22 14 -3 15 -2 18 -5
little+squeak 7 -2 9 2 10 26 14 -14 15 8 17 -2 18 -8
little+supposed 1 -5 9 12 11 -2
little+tree 6 -2 14 12 16 -5
little+vehicle 1 -3 9 5
little+wall 14 10 18 -2
little+water 7 -11 9 15 18 -3
little+we 1 -3 5 -2 6 4 7 6 8 -2 9 6 10 -2 11 -4 15 4 16 -5 17 -6 18 5
little+weapon 9 4 18 -4
little+wet 7 -2 9 9 14 4 18 -3
little+wire 2 2
little+work 7 -8 9 8
lock+loose 6 13 14 -9
lock+masonry 6 8 14 -5
lock+much 8 9 15 -3 18 -3
lock+nobody 9 -2 15 -2 18 7
lock+noise 8 -2 17 4
lock+not-close 5 -6 8 14 14 -2 15 -2
lock+not-hold 8 23 10 -2 14 -2 15 -3 16 -3 18 -5
lock+not-leave 5 7 8 6 15 -2 18 -4
lock+not-work 8 8 9 -2 14 -2 15 -4 18 5
lock+person 5 5 8 2 9 -5 15 7 18 -3
lock+railing 14 -7 15 -4 18 21
lock+room 5 2 8 2 14 -2 15 5 17 2 18 -3
lock+routine 8 -3 15 7
lock+squeak 9 -2 14 -5 15 11
lock+street 8 -2 10 5 14 7 18 -5
lock+stuck 5 10 8 -4 18 -2
lock+vehicle 8 -10 9 -8 10 2 15 13 18 9
lock+way 8 19 10 -2 14 -2 15 -2 16 -3 18 -4
lock+we 8 8 9 -2 15 6 18 -4
lock+work 8 3
loose+masonry 6 -5 14 20 16 -6
loose+meter 14 6 16 -6 18 2
loose+much 2 2 5 5 6 5 14 6 16 -6 18 -6
loose+news 6 -4 16 5
loose+nobody 5 5 6 -7 12 7 14 8 18 -9
loose+noise 2 -8 10 8 17 2
loose+not-move 7 7 14 -3
loose+old 5 -2 9 -2 10 -3 14 -7 15 5 16 -7 17 3 18 21
loose+open 2 6 10 -2 14 11 16 -9
loose+paper 6 -3 14 6 16 3 18 -5
loose+past 6 8 14 -2 16 -5
loose+person 3 -2 6 5 14 11 16 -2 18 -5
loose+piece 6 -7 14 10
loose+pipe 7 7 14 -3
loose+power 2 20 6 -4 10 -10
loose+railing 6 2 14 4 16 -2
loose+room 1 4 6 3 7 -4 14 4 16 -3
loose+routine 2 3 6 -2 9 9 10 -2 14 -8
loose+smell 16 3
loose+smoke 1 9 6 -7
loose+socket 2 -8 10 8
loose+soon 3 -2 6 13 16 -3 18 -5
loose+spark 2 -9 6 12 14 -2
loose+squeak 6 2 9 -2 10 -2 14 11 16 -2
loose+street 1 -2 4 -2 5 -2 6 19 7 -2 9 -3 10 -3 11 -2 14 25 15 -2 16 -10 17 -2 18 -11
loose+stuck 2 5 6 -2
loose+supposed 6 -2 14 5 16 -2
loose+surface 6 -9 7 12 14 5 18 -5
loose+tobacco 6 -3 14 13 16 -10
loose+tree 6 7 14 -5 16 13 18 -2
loose+vehicle 6 -5 9 9 10 -3 14 20 15 -2 16 -4 18 -9
loose+wall 2 7 6 10 10 -2 14 -8 16 -4
loose+water 6 -2 7 8 9 8 14 -5 16 -6
loose+way 2 -6 3 -3 5 -2 6 21 7 -3 9 2 10 4 14 6 15 -2 17 -2 18 -9
loose+we 2 -3 5 17 6 14 9 -2 16 -4 18 -16
loose+wire 2 12 10 8 14 -9 16 -4
loose+work 1 -2 6 3 9 10 14 -3 16 -4
lying+masonry 4 -4 6 10 14 -4 18 -2
lying+move 6 3 16 -3
lying+much 9 -7 16 6
lying+news 6 -5 16 6
lying+noise 14 -2 16 6 17 -3
lying+not-move 4 7 16 -3
lying+not-work 4 9
lying+old 16 9 18 -4
lying+open 4 5 14 2 16 -4
lying+past 6 -5 16 5
lying+person 0 -2 1 3 2 -2 3 2 4 11 6 -4 10 -6 11 -2 12 -2 13 -2 14 -5 15 -2 17 -3 18 15
lying+pest 6 -8 14 -3 16 16
lying+piece 6 11 16 -10
lying+room 1 -5 14 6
lying+smell 0 4 7 -4
lying+socket 2 6 10 -2
lying+street 3 2 4 24 10 -2 14 6 15 -2 16 -8 18 -9
lying+surface 1 -5 14 7
lying+tree 6 -4 16 14 18 -4
lying+wall 14 -4 16 10
lying+water 2 5 9 -7 16 5
lying+way 0 2 2 3 4 3 6 7 7 -2 14 -3 16 -4 18 -2
lying+we 5 -2 16 12 18 -7
lying+weapon 6 -5 16 6
lying+wet 2 7 10 -2 16 -2
lying+wire 2 33 6 -2 10 -4 14 -3 16 -6 18 -6
masonry+meter 6 -2 14 10 16 -6
masonry+move 6 3 16 -3
masonry+much 4 6 6 -17 16 21
masonry+news 6 7
masonry+nobody 14 4 18 -2
masonry+noise 14 10 18 -6
masonry+not-move 14 -5 18 11
masonry+not-work 13 13 14 -3 18 -2
masonry+old 1 6 7 6 10 -5 14 -10 18 8
masonry+open 6 -4 8 4 14 3 16 4 18 -3
masonry+paper 6 -4 14 4
masonry+past 14 6 18 -4
masonry+person 1 5 3 -2 5 -3 6 -2 7 4 10 -5 12 -2 15 -2 16 5 18 2
masonry+piece 6 16 14 -13 16 8 18 -2
masonry+pipe 7 -2 9 2
masonry+power 13 5 14 -4
masonry+railing 10 2 12 -2 14 -17 15 2 17 4 18 13
masonry+room 5 -2 6 -14 7 -2 9 -2 10 -2 11 -2 13 -2 14 41 15 -2 16 -3 18 -5
masonry+routine 5 -6 6 -2 7 -3 12 7 14 -7 18 16
masonry+socket 2 2
masonry+soon 6 32 14 -11 15 -2 18 -7
masonry+squeak 13 2
masonry+street 6 -18 13 2 14 13 16 4 17 3 18 4
masonry+stuck 5 -5 10 4 14 6 18 -4
masonry+supposed 6 -4 14 4 16 3 18 -2
masonry+surface 1 6 6 -6 7 6 10 -4 16 -4 18 10
masonry+threat 6 3 16 -2
masonry+tobacco 6 -2 14 8 16 -2 18 -5
masonry+vehicle 6 -4 13 3 14 -9 15 -2 16 -3 17 3 18 18
masonry+wall 12 4 14 15 16 -3 18 -7
masonry+water 14 6 16 -6
masonry+way 1 6 4 -2 6 -9 7 -5 10 -2 14 11 16 19 17 -2 18 -7
masonry+we 5 -4 6 16 14 11 18 -14
masonry+wire 16 8
masonry+work 14 6 17 -4
meter+much 7 -2 9 -2 12 6 14 -2 18 4
meter+nobody 6 -3 14 5
meter+old 18 3
meter+open 14 6 16 -6
meter+paper 9 -2 14 -3 18 11
meter+person 7 -2 9 9 12 4 18 -6
meter+power 9 -2 10 21 14 -3 16 -3 18 -5
meter+room 0 -8 9 2 13 4 17 4
meter+routine 0 -8 13 4 14 -2 17 4 18 4
meter+smell 0 34 9 -3 13 3 16 -7 18 -16
meter+socket 2 -2 10 2
meter+soon 0 6 18 -5
meter+spark 2 11 11 -3 15 -2
meter+squeak 2 -2 10 2
meter+street 2 -4 9 -4 16 8 18 4
meter+sulphur 0 4
meter+supposed 0 6 2 -3
meter+tobacco 14 6 16 -6
meter+wall 6 -3 14 5
meter+water 2 -15 7 -4 9 10 10 -2 12 3 14 2 16 2 18 14
meter+way 0 -5 10 5 14 6 16 -6
meter+we 0 5 2 -2 17 6 18 -4
meter+wet 9 3 14 -2
monoxide+ringing 0 17 1 -4 15 -3
monoxide+room 0 10 18 -3
monoxide+wall 0 2
monoxide+we 0 6
move+much 3 -4 9 -2 12 7 18 3
move+noise 17 7 18 -5
move+not-work 15 3
move+open 9 -2 10 3 14 -3 16 -2 17 8 18 2
move+person 1 -2 12 -2 14 -5 16 -2 18 12
move+pipe 0 6 6 -2 14 -3
move+ringing 5 3 12 -2
move+room 10 4 14 -3
move+routine 0 -8 9 3 10 2 14 9 15 2 18 -2
move+safety 14 8 18 -6
move+smell 0 -5 9 6
move+squeak 14 6 18 -6
move+street 9 -2 14 -5 15 3 18 10
move+stuck 15 3
move+surface 14 12 18 -8
move+threat 3 -6 18 8
move+way 4 2 6 3 16 -4
move+we 0 -4 7 4 12 -2 14 6 17 -2 18 3
move+wet 7 9 9 -2 17 -2 18 -3
much+news 4 4 7 8 9 -3 11 -3 17 -2
much+noWater 5 -2 9 20 18 -12
much+nobody 1 2 5 3 9 2 15 -2 16 -2
much+noise 4 4 7 -2 11 -3 17 13 18 -4
much+not-close 1 -2 14 5
much+not-hold 8 3
much+not-open 13 4
much+not-rise 4 2
much+not-stop 6 -2 7 6 9 -2
much+not-work 1 2 7 -3 9 4 10 3 11 -3 12 5 15 -2 18 2
much+open 1 15 3 3 6 -4 7 7 8 -2 9 -4 10 -2 14 12 16 -5 18 -12
much+paper 1 3 4 -3 5 -5 7 5 9 -5 13 3 14 -3 15 4 17 2 18 4
much+past 9 11 18 -8
much+person 1 5 4 7 5 -2 7 -3 9 -2 10 -3 12 5 14 -2 16 6 17 5 18 -13
much+piece 6 2
much+pipe 6 -2 7 4 9 2 18 -2
much+power 2 5 6 -3 10 7 18 -8
much+railing 6 7 14 -6
much+rain 7 -9 9 15 14 -2 16 -4
much+ringing 9 -3 10 -2 14 -2 16 -2 17 35 18 -15
much+room 0 3 7 9 10 2 11 4 13 -2 14 2 15 -2 16 -5 18 -9
much+routine 0 3 1 -3 7 -3 9 8 10 7 13 -2 16 3 17 4 18 -14
much+safety 1 -4 16 5 18 2
much+sewage 7 -7 9 19 14 -4 17 -3
much+smell 0 6 1 4 9 -2 11 -2 16 12 18 -9
much+smoke 1 23 2 -4 4 -2 14 -2 15 -2 16 -2 18 -3
much+socket 2 -2 10 5 14 -2
much+squeak 6 13 7 -4 9 8 14 -16 16 -2 17 10 18 -2
much+street 1 -2 4 -5 6 -8 7 -6 9 11 10 -3 14 34 15 -2 16 -3 17 -2 18 -8
much+stuck 0 2 1 -7 2 4 6 -3 10 5 14 -3 16 -3 18 9
much+sulphur 0 4 16 -3
much+supposed 1 -4 4 -4 9 7 10 2 14 11 18 -8
much+surface 7 -6 14 -3 16 20 18 -4
much+threat 3 -4 18 6
much+trapped 5 -3 15 -2 18 6
much+tree 2 2 3 3 5 3 6 5 7 2 9 -2 14 -8 15 -2 16 -6 17 -3 18 9
much+vehicle 7 17 9 -17 14 2 15 -3 16 11 17 -3
much+wall 3 -3 6 -2 7 2 9 -2 16 2 17 6
much+water 4 -3 7 2 9 7 11 -3 15 2
much+way 1 2 2 -3 5 -4 6 2 7 -2 9 14 10 -2 12 5 14 -18 16 9
much+we 0 3 2 4 5 4 7 -5 8 -2 9 5 11 -4 12 3 15 -4 16 5 18 -9
much+weapon 3 6 16 -3
much+wet 7 8 9 5 14 -5
much+wire 1 5 2 2 6 -4 10 -2
much+work 6 2 7 -3 9 2 10 -2 12 6 14 -7 16 -2 18 10
news+noise 1 4 4 4 7 3 9 2 11 -4 17 -8 18 5
news+not-close 8 4 14 4 18 -3
news+not-open 15 2
news+old 7 -2 14 3
news+past 15 2
news+person 0 2 1 -2 5 4 6 -5 9 -2 12 -2 16 5
news+pest 6 -5 16 5
news+pipe 0 6 9 -4
news+rain 7 6 9 -6
news+ringing 1 5 15 -2 17 -2
news+room 3 2 8 5 9 2 14 -6 18 3
news+routine 0 2 9 -3 14 6 18 -2
news+spark 2 4 10 5 18 -4
news+squeak 6 -3 12 4
news+street 7 6 9 -6
news+stuck 9 3
news+surface 7 -2 14 3
news+tree 15 2
news+water 7 8 9 -4 14 2 18 -4
news+way 2 -6 6 -4 10 6 16 4
news+we 2 5 9 2 18 -3
news+weapon 0 3 6 -7 16 6
news+work 2 6 18 -2
noWater+nobody 9 6 18 -4
noWater+paper 9 4 18 -2
noWater+room 9 3 13 5 18 -4
noWater+surface 9 -5 13 12 14 -2
noWater+way 9 12 16 -6
noWater+we 9 14 16 -2 18 -7
nobody+not-open 7 5 9 -3
nobody+not-work 1 4 5 6 9 -4 12 -6 15 -4 16 -2 18 10
nobody+open 5 -9 12 9
nobody+paper 14 5 18 -2
nobody+past 7 -2 14 2
nobody+person 3 2 5 5 12 -4 16 5 18 -8
nobody+pipe 9 4 18 -2
nobody+ringing 1 -6 15 9
nobody+room 1 6 6 -3 10 3 11 -3 14 2 15 -2 18 -3
nobody+routine 5 -2 12 4 18 -2
nobody+sewage 9 2
nobody+smoke 1 3 16 -2
nobody+street 14 4 18 -2
nobody+stuck 5 -17 12 20
nobody+supposed 1 -6 18 12
nobody+threat 3 3 18 -3
nobody+tree 6 -4 11 -2 16 14 18 -2
nobody+vehicle 1 -8 9 -2 15 -2 18 17
nobody+water 7 7 9 -4 17 -2
nobody+way 3 3 6 -7 14 7
nobody+we 3 3 5 14 12 -10 14 2 15 -2 16 -5 17 -2 18 5
nobody+weapon 3 3 18 -3
noise+not-close 8 -9 17 10
noise+not-open 15 2
noise+old 17 3
noise+open 3 7 5 4 7 -2 9 -4 10 -2 12 -3 16 -5 17 4 18 6
noise+paper 11 3
noise+person 1 -4 3 -2 5 -2 9 -2 10 -3 11 -2 12 -8 13 -2 15 -2 16 -4 17 38 18 -4
noise+pipe 7 5 9 -4 11 7 17 -3
noise+railing 17 4 18 -3
noise+room 3 -8 8 -2 10 -2 12 6 17 6 18 11
noise+routine 9 -2 10 -3 12 10 17 17 18 -15
noise+safety 17 7 18 -5
noise+smell 1 4 2 -2
noise+socket 2 -8 10 8
noise+spark 1 7 2 -3
noise+stuck 5 3 9 -2 10 -3 12 -3 13 -3 14 -2 17 -11 18 23
noise+supposed 0 2
noise+tree 6 -3 16 6
noise+vehicle 8 -2 17 3
noise+water 0 2 7 -2 9 2 17 -2
noise+way 1 -2 3 -2 8 9 9 -3 14 2 17 -4 18 5
noise+we 1 -3 2 -4 5 -2 7 -2 8 9 9 -3 10 2 12 -4 16 -2 17 23 18 -6
noise+weapon 3 -5 16 -3 17 -7 18 19
noise+wire 2 -15 10 18
noise+work 14 6 17 -21 18 18
not-breathe+person 1 -3 4 9
not-breathe+room 4 5
not-breathe+smell 1 -2 4 -6 16 10
not-breathe+stuck 1 10 4 -7
not-breathe+way 1 23 4 -15 16 -2
not-close+not-leave 5 4 8 4 14 -6
not-close+not-open 7 7 9 -7
not-close+not-work 8 -4 12 -2 13 -2 14 15
not-close+open 7 5 9 -5
not-close+paper 14 7 18 -2
not-close+past 14 6 18 -2
not-close+person 1 -2 14 9
not-close+room 1 -3 4 -2 5 -4 8 15 10 -2 12 -2 14 11 15 -2 16 -2 18 -2
not-close+routine 14 7 18 -2
not-close+smell 14 -3 16 -5 18 17
not-close+water 7 7 9 -7
not-close+way 8 -3 14 6 17 3
not-close+we 5 6 14 -2
not-hold+way 8 19 10 -2 14 -2 15 -2 16 -3 18 -4
not-leave+not-work 5 -14 18 19
not-leave+person 5 13 8 -2 18 -5
not-leave+room 5 12 8 2 15 -2 18 -7
not-leave+routine 18 2
not-leave+stuck 5 6 8 -2
not-leave+threat 18 3
not-leave+vehicle 5 -7 14 -2 15 -2 18 20
not-leave+way 5 -2 14 -2 18 12
not-leave+we 1 8 5 2 14 -5 18 -3
not-move+open 4 3 16 -2
not-move+person 4 6 5 -2 12 9 16 -4 18 -3
not-move+pipe 7 4 14 -2
not-move+room 14 -3 18 5
not-move+street 4 5 16 -2
not-move+vehicle 14 -3 18 7
not-move+way 12 5
not-move+we 5 10 12 -9
not-open+not-work 1 -2 5 23 10 -3 11 -2 13 -2 16 -2 18 -6
not-open+old 1 4
not-open+open 7 4 9 -4 16 17 18 -14
not-open+past 15 4 18 -3
not-open+person 1 3 5 8 9 -2 10 -4 16 -2 18 3
not-open+pipe 5 2
not-open+room 0 -5 5 11 10 -2 14 -2 18 4
not-open+routine 2 -6 10 7
not-open+smell 1 2
not-open+smoke 1 5 16 -2 18 -2
not-open+street 7 -8 9 8 10 -4 18 6
not-open+stuck 13 2
not-open+supposed 9 -4 15 4
not-open+trapped 5 6 9 -2
not-open+tree 15 2
not-open+vehicle 9 -2 15 3
not-open+water 9 2
not-open+we 5 3 9 -3 16 -3 18 9
not-open+wire 2 -7 10 7
not-open+work 10 -4 18 6
not-rise+person 4 8
not-stop+pipe 0 -2 6 -2 7 19 9 -4 14 -3 18 -2
not-stop+tree 7 3 9 -2
not-stop+wall 6 -3 7 6
not-stop+water 7 12 9 -11
not-stop+we 0 5
not-work+paper 10 3 18 4
not-work+person 2 -2 4 38 9 -2 10 -3 11 4 12 -3 14 -3 16 -3 17 -2 18 -20
not-work+pipe 5 2
not-work+power 10 -8 13 14 14 -6
not-work+room 1 2 5 9 10 17 11 -2 13 -6 14 -2 15 -6 16 -2 18 -4
not-work+routine 9 -2 11 2 15 3
not-work+safety 11 2
not-work+smell 0 2
not-work+smoke 1 3 16 -2
not-work+socket 2 -2 9 -2 10 24 13 -2 14 -2 16 -2 18 -6
not-work+soon 15 3
not-work+street 9 -5 10 29 12 -2 14 -7 18 -9
not-work+stuck 4 7 5 9 9 -2 12 -11 15 3
not-work+supposed 9 -3 10 12 13 4 15 -5 18 -4
not-work+vehicle 9 -3 10 4 13 6 14 -6 15 -2 18 3
not-work+water 2 -2 7 -5 9 11 10 4 11 -5
not-work+way 10 2 13 5 15 -5
not-work+we 5 4 9 -2 10 -2 11 8 12 5 13 2 15 -2 18 -8
not-work+work 8 3
old+open 6 8 18 -5
old+paper 3 -4 18 6
old+past 6 6 14 2 16 -5
old+person 1 6 3 -2 5 11 7 6 10 -5 12 -8 14 -9 16 -3 18 8
old+pipe 7 6 9 5 14 -2 18 -4
old+routine 9 10 14 -2 18 -3
old+sewage 9 11 18 -4
old+smell 1 4
old+socket 2 -5 10 -4 16 18 18 -2
old+soon 6 4 16 -3
old+street 14 -5 16 13 18 -5
old+stuck 3 -4 6 8 16 -5 18 3
old+supposed 1 8 16 3 18 -6
old+surface 1 6 7 2 10 -5 14 -5 16 2 18 9
old+tobacco 6 8 18 -5
old+tree 6 17 14 2 16 -12 18 -3
old+vehicle 6 9 16 -5 18 -2
old+water 7 -13 9 -3 14 21
old+way 1 10 7 -5 10 -2 14 -6 16 12 18 -4
old+we 2 -3 6 5 7 4 9 -4 10 -2 14 -2 15 4 16 2 17 2 18 -2
old+wire 2 -5 10 -4 16 18 18 -2
open+paper 16 3 18 2
open+past 6 2 14 -2
open+person 0 2 1 -8 3 3 4 4 6 5 10 6 14 -6 16 6 17 -2 18 -6
open+piece 14 -3 16 5
open+pipe 0 2 4 -5 7 2 9 4 18 -2
open+power 2 10 6 -4 10 -2
open+rain 7 -4 9 5
open+routine 9 -2 14 -7 17 12 18 -2
open+safety 17 7 18 -5
open+sewage 7 -14 16 16
open+smoke 1 -9 16 12
open+soon 0 -4 3 4 4 -7 6 -3 7 7 9 5 14 -2 18 7
open+street 1 2 2 4 4 3 6 -6 7 -11 9 7 10 -3 14 -5 15 4 18 10
open+stuck 2 3 5 -4 6 8 10 2 12 4 14 -4 16 -7 18 3
open+supposed 14 10 18 -7
open+surface 16 4 18 -3
open+tobacco 6 7 14 4 16 5 18 -11
open+tree 2 4 3 6 6 10 14 -6 16 -7 18 -2
open+vehicle 1 2 4 -5 6 12 9 5 15 5 16 -6 18 -10
open+water 2 2 7 6 9 3 10 -2 16 -4 18 2
open+way 7 -3 9 2 10 5 14 4 18 -3
open+we 0 5 5 -3 10 6 11 5 14 -10 16 -2 18 6
open+weapon 3 6 16 -3
open+wet 7 -2 9 7 18 -2
open+wire 2 10 6 -4 10 -3
open+work 8 15 10 -2 14 7 16 -2 18 -10
paper+past 8 -2 9 6 14 4 16 5 18 -9
paper+person 3 -3 4 -9 7 -3 9 5 12 5 14 2 16 3 17 -2 18 4
paper+pest 14 -2 16 12 18 -8
paper+pipe 7 -10 9 6 14 -2 18 10
paper+power 0 -3 11 7
paper+railing 14 5 16 -3
paper+ringing 10 5 18 -3
paper+room 7 7 10 8 18 -11
paper+routine 4 -3 8 -2 9 4 10 -3 12 3 14 3 15 -3 16 8 18 2
paper+safety 18 3
paper+smell 16 7 18 -5
paper+smoke 1 -4 16 -2 18 7
paper+socket 2 -4 10 6 18 -2
paper+soon 9 5 10 2 14 4 15 2 18 -6
paper+street 14 9 18 -6
paper+stuck 3 -4 14 3 18 4
paper+surface 14 14 16 -4 18 -5
paper+threat 3 -4 18 7
paper+tobacco 7 -2 9 -3 16 10 18 -3
paper+trapped 5 -10 18 11
paper+tree 9 8 18 -7
paper+vehicle 9 -4 18 6
paper+wall 14 8 16 -3
paper+water 2 -2 4 -4 7 -9 9 -10 10 2 13 4 14 -2 15 5 16 2 17 3 18 17
paper+way 1 2 2 -6 5 -5 6 -3 10 6 14 3 16 -2 18 5
paper+we 0 -3 3 -3 5 -9 9 2 11 6 12 -3 14 2 16 4 18 11
paper+wet 16 8 18 -6
paper+wire 10 9 18 -7
past+person 4 -11 12 5 14 -5 16 -3 18 18
past+pest 14 -2 16 6 18 -3
past+pipe 7 -8 9 6 14 13 18 -6
past+room 1 -5 7 -13 9 14 14 -3 18 11
past+routine 1 -6 4 -5 12 3 14 3 16 2 18 8
past+soon 6 4 16 -3
past+spill 7 -10 14 -2 18 15
past+squeak 9 4
past+street 14 -9 15 -7 16 -3 18 23
past+stuck 5 -10 12 18
past+surface 6 -2 7 -2 9 -4 14 12
past+tree 6 2 7 -2 9 10 14 -6 15 2 16 -4 18 3
past+vehicle 6 5 14 -5 15 -5 16 -3 18 9
past+wall 1 -7 14 18 18 -6
past+water 9 13 18 -12
past+way 1 -7 6 -3 7 -2 14 22 18 -4
past+we 4 -3 5 -4 6 3 7 -7 9 9 11 -2 12 9 14 -2 16 -4 18 4
past+wet 7 -3 9 -2 14 16 18 -8
person+pest 6 -5 16 6
person+piece 14 4 16 5 18 -4
person+pipe 0 11 10 4 13 -4 18 -5
person+power 10 3 11 5 13 -3 16 -2
person+railing 6 5 12 3 16 -3 17 2 18 -6
person+ringing 1 7 3 7 4 15 5 11 7 -2 11 -2 12 -6 13 2 14 -2 15 -5 16 -4 17 -4 18 -10
person+room 1 -3 5 10 6 -3 7 3 8 -3 9 -2 10 3 11 -3 12 -3 15 -3 16 2 17 4 18 -5
person+routine 1 -3 3 -6 4 -6 5 -4 9 -2 12 10 15 10 17 4
person+safety 12 -5 15 4 16 3
person+sewage 7 5 9 -4
person+shock 2 5 18 -2
person+smell 0 2 16 7 18 -5
person+smoke 1 -11 14 -2 16 27 18 -6
person+socket 2 7 6 -2 10 -3
person+soon 3 -2 10 5 14 -4
person+spark 12 -3 13 5
person+squeak 6 8 14 -5
person+stop 18 7
person+street 3 7 4 -4 6 11 10 -2 14 3 15 -2 18 -5
person+stuck 3 -2 5 5 12 -6 14 4 17 4 18 -4
person+sulphur 14 -4 16 22 17 -2 18 -6
person+supposed 0 2 1 -3 4 -9 9 3 11 -2 13 -2 14 5 15 -2 17 2 18 13
person+surface 1 9 7 4 10 -4 16 -9 17 -2 18 6
person+threat 3 20 13 2 17 -2 18 -11
person+tobacco 7 -2 9 -3 10 -4 12 -4 14 -2 16 28 18 -7
person+trapped 5 13 9 -2 18 -2
person+tree 1 6 3 3 6 6 14 5 16 -12 17 -2
person+vehicle 1 2 3 7 4 -2 5 -2 9 -8 10 -2 14 -5 15 21 16 -4 18 -4
person+wall 2 2 3 -4 4 7 5 -2 7 2 9 -3 10 -2 12 -2 16 12 17 12 18 -12
person+water 6 8 7 8 9 3 16 4 17 -2 18 -13
person+way 1 -9 4 2 5 -3 6 -7 7 -10 8 -2 9 -2 10 8 11 -2 12 5 13 -2 14 12 15 -3 16 7 17 6
person+we 0 2 1 5 2 2 3 6 6 2 7 2 9 3 10 -4 12 3 14 -5 16 -3 17 5 18 -14
person+weapon 3 13 6 -5 16 -5 17 -6 18 12
person+wet 7 6 16 -4
person+wire 6 -3 10 4 14 6 16 -3 18 -3
person+work 10 -2 12 6 14 4 16 -2 17 -20 18 17
pest+routine 14 -2 16 6 18 -3
pest+wall 14 -2 16 6
pest+we 16 10 18 -7
pest+weapon 6 -8 16 7
pest+wire 2 3
piece+pipe 0 5 6 -2 9 -2 14 5
piece+room 6 18 14 -6 18 -2
piece+street 0 5 6 -13 9 -2 14 29 16 -3 18 -6
piece+surface 6 8 14 -8
piece+wall 6 8 14 -8
piece+way 6 3 14 -12 16 11
piece+we 6 21 14 5 16 3 18 -17
piece+wire 6 -4 10 -2 14 16 16 -2 18 -5
pipe+power 9 -2 11 9 13 -6
pipe+room 0 2 7 2 9 -4 10 4 14 -2 18 5
pipe+routine 0 3 9 10 11 -3 14 2 18 -5
pipe+safety 7 -7 9 7
pipe+sewage 7 6 9 4 18 -3
pipe+soon 4 -5 7 7 9 5 18 -4
pipe+spark 2 -5 11 6
pipe+spill 7 15 9 -6 18 -4
pipe+squeak 9 4
pipe+street 0 13 6 -3 7 7 9 -7 14 -3 18 -2
pipe+stuck 7 9 9 -2 14 -3
pipe+sulphur 0 2
pipe+supposed 9 6 11 -2
pipe+tree 7 3 9 -4 14 4 18 -2
pipe+vehicle 4 -7 9 11 18 -2
pipe+wall 6 -3 7 -5 14 10
pipe+water 7 11 9 -4 13 -2 14 -3
pipe+way 0 -4 3 4 7 7 9 -5
pipe+we 0 -2 7 26 9 3 10 -2 11 3 14 -3 17 -2 18 -14
pipe+weapon 0 3 9 -2
pipe+wet 7 5 18 -2
power+room 0 -3 9 -2 10 29 11 4 14 -2 16 -2 18 -14
power+routine 2 -3 9 -2 10 29 14 -2 15 -2 18 -14
power+socket 10 12 15 -2 18 -3
power+soon 2 -4 10 4
power+street 2 5 6 -2 10 6 13 4 14 -4 18 -7
power+stuck 2 5 6 -2
power+supposed 2 -3 10 12 18 -7
power+tree 2 5 6 -2
power+vehicle 10 7 13 6 14 -6 15 -2 18 -3
power+water 2 -8 9 -3 10 14 11 3 13 -3
power+way 2 -2 10 11 16 -2 18 -2
power+we 0 -4 10 13 11 9 18 -9
power+wire 2 20 6 -4 10 -10
railing+room 15 -2 18 4
railing+routine 9 -2 12 2 14 3 15 2 17 3 18 -4
railing+shock 2 2
railing+squeak 13 2
railing+stuck 10 4 18 -2
railing+surface 14 12 16 -5 17 -2 18 -2
railing+vehicle 15 -2 18 4
railing+wall 6 2 14 6 16 -5
railing+way 6 20 14 -15 16 -3
railing+we 6 4 12 6 14 -4 18 -5
rain+room 6 -2 7 22 9 -2 14 -4 18 -4
rain+shock 2 5 15 -3
rain+street 9 14 14 -4 16 -4 18 -2
rain+supposed 9 4
rain+water 9 8 13 6 14 -2 18 -3
rain+way 7 -5 9 8
rain+we 9 -4 14 8 18 -2
rain+wet 9 5 14 -3
ringing+room 1 12 15 -5
ringing+soon 10 5 18 -3
ringing+street 0 -3 15 5 18 -2
ringing+wall 0 2
ringing+way 13 6
ringing+we 0 10 12 -2
ringing+work 0 -4 15 8 18 -3
rise+we 0 4 11 -2
room+routine 0 -5 1 -5 8 -5 10 3 12 5 13 2 15 9 17 3 18 -3
room+sewage 7 4 9 -3
room+shock 2 2 10 -2
room+smell 0 11 9 -2 10 -2 16 10 18 -9
room+smoke 1 3 6 -5 15 -2 16 12 18 -5
room+socket 2 5 10 8 14 -2 18 -2
room+spark 10 -2 11 6
room+spill 7 19 9 -8 18 -7
room+squeak 2 2
room+street 14 3 16 12 18 -7
room+stuck 0 2 5 4 8 -2 9 2 10 -3 13 5 14 8 15 2 16 -3 18 -11
room+sulphur 0 8 16 -6
room+supposed 7 4 13 5 15 -4
room+surface 1 -7 9 -2 10 -2 13 4 14 25 16 -2 18 -9
room+tobacco 1 -10 16 14 18 -3
room+touch 2 4 10 -3
room+trapped 5 5
room+tree 0 3 6 3 11 -2 14 -4 16 14 18 -8
room+vehicle 1 2 8 -5 9 -5 10 -3 14 -7 15 10 17 3 18 12
room+wall 1 18 6 -11 14 6 16 -2 18 -5
room+water 7 2 9 14 14 -2 18 -5
room+way 0 -2 1 3 3 -2 6 -4 10 3 13 2 14 -5 15 -3 16 14 17 -3 18 2
room+we 0 -6 1 -2 5 3 6 -2 10 4 11 6 14 7 16 -2 17 2 18 -8
room+weapon 3 -9 17 -7 18 19
room+wet 7 3 9 3 14 -2
room+wire 10 22 14 -2 18 -14
room+work 7 -6 9 5 10 -2 13 7 18 -2
routine+safety 1 -4 7 -4 10 -3 12 -3 15 -5 17 3 18 18
routine+sewage 9 11 18 -4
routine+smell 0 -4 9 5 13 3 16 2 18 -4
routine+smoke 1 -4 16 5
routine+socket 2 -2 9 -2 10 17 14 -2 15 -2 18 -6
routine+spark 2 -4 13 4
routine+squeak 14 -3 17 8 18 -6
routine+street 10 -2 14 2 15 4 16 5
routine+stuck 5 -7 14 4 15 2 18 6
routine+supposed 9 10 18 -7
routine+surface 1 -4 14 16 18 -8
routine+threat 18 2
routine+tree 6 -3 9 4
routine+vehicle 8 -5 10 3 14 -6 15 10 16 4
routine+wall 2 2 9 -2 10 -2 12 11 14 2 16 -3 18 -5
routine+water 7 -9 9 23 10 -2 18 -7
routine+way 0 -5 1 -4 10 8 14 2 17 -2 18 3
routine+we 0 -4 4 -7 5 -3 7 -6 10 6 12 11 14 11 15 -2 16 -5 18 3
routine+weapon 0 3 9 -2
routine+wet 9 3 14 -2 16 8 18 -7
routine+wire 2 -6 10 25 14 -4 18 -7
routine+work 18 2
safety+smoke 1 -4 16 5
safety+squeak 5 -2 9 -2 10 -2 14 34 15 -5 16 -2 17 -3 18 -11
safety+stuck 14 5 18 -2
safety+surface 14 8 18 -6
safety+tree 14 4 18 -2
safety+vehicle 14 -3 15 -9 18 19
safety+way 1 -5 10 2 14 5 16 4
safety+we 4 -2 5 -2 9 -2 12 -6 14 6 15 -3 16 -2 18 19
safety+work 18 2
sewage+smell 0 -2 7 5 9 22 14 -2 16 -9 18 -4
sewage+squeak 7 -5 9 14 17 -4
sewage+street 7 -5 9 12 14 -5
sewage+vehicle 7 -3 9 8 17 -2
sewage+way 7 5 9 -3
shock+socket 2 2 10 -2
shock+touch 2 5 10 -3
shock+water 2 4 9 -4
shock+we 2 2
smell+smoke 1 17 16 -8 18 -2
smell+socket 1 -8 2 17 10 -4 16 -4
smell+soon 0 9 18 -7
smell+spark 2 10 16 -4
smell+street 0 9 16 -7
smell+stuck 0 2 2 3 16 -3
smell+sulphur 0 12 16 -5
smell+supposed 0 6 18 -6
smell+surface 14 -6 16 11
smell+tobacco 0 25 16 -17 18 -2
smell+tree 0 3 16 -3
smell+wall 14 -5 16 21 18 -5
smell+way 0 7 9 -5 10 -3 13 -2 14 -4 15 -2 16 24 18 -8
smell+we 0 -2 1 -2 9 7 13 -3 16 10 18 -6
smell+work 0 -10 13 11
smoke+socket 1 -9 2 16 10 -4
smoke+street 1 -7 18 8
smoke+surface 1 8 16 -4 18 -2
smoke+tobacco 1 -23 16 30 18 -3
smoke+vehicle 1 5 16 -2
smoke+water 1 3
smoke+way 1 7 2 -4 6 -5 14 -2 16 13 18 -4
smoke+we 1 10 16 -3
smoke+wire 1 4 2 -4
socket+spark 1 -2 2 12 10 -3 11 -2 16 -3
socket+squeak 10 4
socket+stuck 1 -2 9 15 10 4 14 -2 18 -3
socket+touch 2 4 10 -3
socket+vehicle 10 9 15 -2 18 -3
socket+wall 2 12 10 -4
socket+water 2 13 9 -8
socket+way 1 -3 2 33 10 -8 14 -2 16 -7 18 -6
socket+we 2 -8 10 17 15 -2 18 -4
socket+wet 2 3
socket+wire 10 2 16 9
socket+work 10 10 13 -5
soon+street 2 6 14 -2
soon+supposed 0 5 2 3 9 -3 10 2 14 -2 16 -2 18 8
soon+surface 14 7 18 -4
soon+tree 6 5 14 -2 16 -3
soon+vehicle 4 -4 6 7 9 7 16 -5 18 -2
soon+way 0 -2 6 9 14 -6
soon+we 10 6 16 -3
soon+wet 7 8 9 -3 18 -2
soon+wire 2 7
spark+stuck 2 6
spark+supposed 2 5 4 -2 11 -3 15 4
spark+wall 2 10 10 -8
spark+way 2 4 4 -2 11 -2 15 7 16 -2
spark+we 1 -2 2 17 15 -5 16 -2 18 -4
spark+work 2 6 18 -2
spill+we 7 -7 18 10
squeak+stuck 5 -2 14 8 18 -3
squeak+tree 6 5 14 -3
squeak+vehicle 7 -4 9 9 10 -3 14 22 15 -2 16 -2 17 -4 18 -7
squeak+water 2 -2 10 2
squeak+way 14 6 16 -2
squeak+we 5 8 14 6 18 -9
stop+vehicle 7 -4 9 7
stop+water 7 -4 9 9 18 -2
stop+way 7 -6 9 12 18 -3
stop+we 1 -2 12 -2 18 6
street+stuck 2 2 6 -2 10 -2 14 -3 15 4 18 9
street+supposed 2 2 4 -5 7 -2 9 6 10 8 14 7 16 -6
street+surface 14 -2 16 2
street+tree 6 15 9 -3 10 -5 14 -16 15 -2 16 29 18 -10
street+vehicle 1 10 4 -3 6 -7 7 -3 10 2 15 -2 16 -5 18 12
street+water 2 -3 7 -8 9 15 14 -2 16 6
street+way 0 3 6 -3 7 -3 9 18 10 -2 14 11 16 -8 17 3 18 -11
street+we 2 -4 10 3 16 2 18 9
street+weapon 3 14 14 -3 18 -5
street+wet 7 -7 9 11 14 -3
street+wire 2 17 6 -2 10 -4 14 -2
street+work 0 -3 7 -3 9 2 10 8 15 3
stuck+sulphur 0 5 16 -5
stuck+tobacco 6 9 16 -5 18 -2
stuck+tree 0 2 1 -7 2 4 6 5 10 5 14 -4 16 -8 18 8
stuck+vehicle 6 9 16 -5 18 -2
stuck+water 2 2 9 6 14 -6 18 4
stuck+way 0 2 1 6 4 -5 14 2 16 -2
stuck+we 1 -7 3 -2 5 7 7 -2 9 -5 10 6 12 3 13 -2 14 2 16 -2 18 7
stuck+weapon 13 15 14 -2 18 -4
stuck+wire 2 5 6 -2
stuck+work 9 -8 10 13 13 2 14 -4 18 5
sulphur+tree 0 5 16 -5
sulphur+wall 14 -4 16 22 17 -2 18 -6
sulphur+way 0 6 16 -5
supposed+touch 2 10 13 -3 18 -4
supposed+tree 10 -6 14 9 16 -2
supposed+vehicle 1 -10 10 5 15 -2 18 15
supposed+water 0 2 2 -3 18 7
supposed+way 2 -2 4 -9 6 -3 7 -2 9 3 11 -3 13 3 15 2 16 -2 17 4 18 12
supposed+we 2 7 7 -2 9 5 10 2 11 -4 13 -3 14 3 16 -4
supposed+wet 9 5
supposed+wire 2 7
supposed+work 10 2
surface+tobacco 14 -7 16 15 18 -5
surface+tree 7 -2 14 3
surface+vehicle 14 -14 16 29 18 -6
surface+wall 6 -3 14 15 16 -4 18 -2
surface+water 7 -4 14 7
surface+way 1 11 7 -5 14 4 18 -3
surface+we 6 -5 14 9 16 9 18 -7
surface+wet 7 -2 9 3
threat+vehicle 18 2
threat+water 3 3
threat+we 3 4 18 5
threat+weapon 3 15 18 -7
tobacco+tree 6 9 16 -5 18 -2
tobacco+vehicle 6 12 16 -7 18 -3
tobacco+water 7 -2 9 -4 12 -2 14 4 16 5
tobacco+way 0 -7 6 -2 10 -5 14 6 16 22 18 -7
tobacco+we 14 -7 16 12 18 -2
trapped+way 5 -6 18 6
trapped+we 1 -2 5 10 15 -5 16 -2 18 5
tree+vehicle 6 10 9 -2 10 -3 14 -3 16 -4 17 6 18 -2
tree+water 2 -6 7 -3 9 -9 10 4 11 -2 13 2 14 7 15 -2 17 3 18 11
tree+way 16 -4 18 12
tree+we 5 8 6 7 10 -8 14 2 16 6 18 -7
tree+weapon 3 6 16 -3
tree+wire 2 5 6 -2
tree+work 6 3 14 -2
vehicle+wall 9 -2 14 9 18 -4
vehicle+water 7 4 9 4 10 -4 14 -4 15 -2 17 5
vehicle+way 7 -4 9 3 10 -2 14 -7 15 -2 16 -2 17 7 18 12
vehicle+we 6 3 9 -2 10 5 14 -3 15 -2 16 -4 18 10
vehicle+work 14 2 18 -2
wall+water 7 14 9 -6 14 -2
wall+way 6 10 14 -4 16 -4
wall+we 2 -2 6 -5 7 31 9 -3 14 6 16 -2 18 -15
wall+wet 7 -2 9 -2 14 22 16 -3 18 -4
wall+wire 2 20 6 -2 10 -5 14 -3 16 -4
water+way 2 -2 9 14 12 -3 16 -2 17 -2
water+we 2 -3 6 6 7 8 10 -2 16 -2 17 2
water+weapon 3 2 9 3 18 -4
water+wet 7 -3 9 9 16 -3
water+wire 2 3 16 -2
water+work 6 -3 7 -4 9 15 18 -4
way+we 1 3 5 -4 6 12 7 -2 8 4 9 2 10 -3 14 -9 16 3 18 -2
way+weapon 3 15 8 -2 17 -4 18 -3
way+wet 7 -5 9 9
way+wire 1 2 6 -8 8 -2 10 25 14 -2 16 -6 18 -3
way+work 6 2 12 6 14 3 16 -2 17 -4
we+weapon 3 4 18 -3
we+wet 7 -4 9 12 17 -2 18 -3
we+wire 2 -5 6 -2 10 2 14 7 16 4 18 -3
we+work 2 7 7 4 8 3 9 -8 10 -2 14 -2 15 -3 18 4
~<10> 3 -2 10 -3 13 3 14 -3 18 8
~<12> 3 -2 13 3 14 5
~<14> 14 5
~<16> 3 2 5 -2 8 -2 14 5 16 -5 18 8
~<30> 3 -2 5 3 10 -3 12 -4 13 3 14 -2 18 7
~<ab> 1 -2 5 11 6 -2 7 3 8 -2 10 -2 11 -2 14 -2 16 -5 17 -2 18 8
~<abe 3 -2 5 2 14 -2 16 -3 17 3 18 2
~<abf 6 5 9 5 14 -2 18 -3
~<abg 1 -2 6 3 7 2 8 -3 9 -3 10 -2 14 5 15 3 16 -2 18 3
~<abl 9 3
~<abo 1 -6 6 10 7 3 14 -4 17 5 18 -3
~<abr 9 -2 14 -3 18 9
~<abs 8 6 14 5 18 -7
~<abw 9 7 16 -3
~<acr 2 -4 6 -2 10 8
~<add 7 4 9 -2 14 2 18 2
~<adv 12 10 18 -4
~<aft 14 3
~<aga 2 -4 3 2 5 -2 7 -6 8 -2 9 3 12 10 16 -6 17 -4 18 11
~<age 5 7 9 5 11 2 12 -5 14 -4 16 -2
~<ago 0 -2 3 3 7 -2 18 3
~<agr 16 2
~<ala 0 2 1 4 5 7 8 -2 9 -2 10 -4 12 -2 14 -2 15 6 16 -2 17 7 18 -8
~<all 1 -5 6 -4 7 -2 9 3 10 6 11 -2 17 4 18 7
~<alr 9 -2 12 -2 14 4
~<alt 2 -2 7 -2 9 -2 10 -2 16 8 18 4
~<am> 1 -4 7 -4 8 -3 9 3 10 -3 13 3 14 5 15 -3 18 8
~<amb 18 4
~<an> 0 -2 3 -4 4 -3 5 10 6 5 7 -4 9 -2 10 -3 14 6 16 2 18 -4
~<and 0 3 1 2 3 2 4 4 5 4 6 2 9 -3 10 -3 11 -2 15 -3 16 -2 17 3 18 -4
~<anf 2 3 12 3 18 -2
~<ang 0 -2 3 3 6 2 15 -2 16 -4 18 5
~<ans 4 2 6 -3 12 -2 14 -3 16 4 18 5
~<ant 7 2 14 4 16 -3 18 3
~<any 6 -2 8 18 10 -2 14 -11 15 -4 16 2 18 5
~<app 0 -3 6 -4 16 4 18 7
~<arb 4 5 14 -5 16 -2 18 6
~<are 2 2 3 9 4 2 6 3 8 -2 9 -3 11 -3 12 -4 14 -7 16 -3 17 3 18 2
~<arm 2 2 3 4 4 3 16 -3 18 -2
~<aro 10 -2 15 6 17 2
~<arr 6 2 14 -2 18 4
~<art 13 2 18 4
~<as> 6 -2 9 2 10 5 12 2 14 -4 18 5
~<ask 5 -3 7 -2 8 3 12 3 14 -2 17 2 18 4
~<asp 14 10 18 -4
~<ast 6 3 14 -15 16 18 18 -2
~<at> 0 -3 1 -4 4 -2 6 -3 8 -8 10 4 14 3 15 -8 16 4 17 20
~<att 2 -2 3 -4 4 -4 6 2 14 6 15 -3 16 -2 17 -2 18 12
~<auc 1 -2 9 3 10 2 14 -3 16 -2 18 9
~<auf 0 2 1 2 6 -2 8 2 9 -2 12 5 13 -3 14 -4 16 10
~<aus 0 9 1 3 5 5 6 -2 7 3 8 -2 10 2 14 -4 15 7 16 -10 17 -4 18 -3
~<aut 6 3 7 -2 10 -2 14 -3 15 -2 16 -3 18 14
~<awa 2 6 5 -3 6 2 7 -2 9 -5 10 -3 14 4 16 -3 18 10
~<awf 18 2
~<bab 11 3 17 12 18 -8
~<bac 1 -3 3 -2 5 3 7 11 9 9 10 -3 11 -3 13 4 14 -4 16 7 17 -2 18 -13
~<bad 5 12 7 2 8 -2 10 -2 14 2 18 -7
~<bal 1 -3 5 6 6 -5 7 -2 9 -3 10 -2 11 -2 15 -3 18 19
~<ban 2 5 5 -2 6 -6 9 -2 10 -8 14 23 15 -2 16 -5 17 18 18 -10
~<bar 18 4
~<bas 7 8 12 2 14 3 16 -3 17 5 18 -5
~<bat 1 -3 3 8 4 5 6 -4 7 4 9 3 10 5 13 -7 14 2 15 6 16 -3 17 -3 18 -9
~<bau 2 -2 6 -10 7 -3 9 -5 10 -3 11 -2 14 14 16 14 17 3 18 -3
~<be> 6 -3 9 7 10 8 14 10 15 -2 18 -12
~<bea 3 2 17 3 18 -2
~<bec 7 -3 9 3 17 3
~<bed 0 -2 1 -4 2 3 3 8 5 -3 8 -3 9 -2 13 -2 14 6 16 11 17 -2 18 -10
~<bee 1 -2 4 -2 5 14 6 -3 12 -3 14 -3 15 6 16 2 17 -2 18 -7
~<bef 2 -2 4 -3 5 -4 6 4 16 -5 17 2 18 10
~<beg 6 -2 7 3 9 -3 11 4 14 2
~<beh 5 6 9 -2 11 -5 13 -3 16 2 18 4
~<bei 0 2 1 9 7 6 10 -5 15 -2 16 -6 17 -2 18 -2
~<bek 2 2 7 -3 9 3 16 -3 18 7
~<bel 2 13 3 12 5 -2 6 11 7 -3 10 8 11 -2 13 -8 14 -2 15 -8 16 -3 17 2 18 -16
~<ben 10 -2 14 10 16 -2 18 3
~<ber 0 -3 5 2 10 -2 12 -3 14 3 18 5
~<bes 1 -2 3 4 7 2 9 -4 10 -9 11 -2 14 10 15 -2 16 10 17 -3
~<bet 4 2 5 10 9 -2 10 -3 14 2 16 -4 17 -2 18 2
~<bew 4 2 10 2 14 -2 18 2
~<bez 9 3 14 2 18 -3
~<big 6 8 7 3 16 -3
~<bik 6 -2 9 -3 15 21 18 -12
~<bil 2 -3 4 -5 9 4 10 2 14 4 16 2 18 2
~<bin 1 13 3 2 7 -2 8 -2 9 -2 14 2 16 -9 18 4
~<bir 2 3 10 5 14 -2 16 4
~<bis 2 2 9 -2 10 -2 12 2 13 -2 14 -7 15 -2 16 5 18 7
~<bit 0 5 2 4 5 -2 6 -3 8 -2 9 -4 10 5 11 8 12 -3 13 -2 14 2 15 3 17 -2 18 -7
~<bla 1 9 4 -5 10 14 14 6 15 -2 16 -2 17 -2 18 -12
~<ble 4 2 6 2 11 5 12 2 14 -3
~<bli 1 -2 2 32 6 -4 7 -2 9 -3 10 5 11 -2 14 -2 16 -3 17 -2 18 -15
~<blo 0 7 1 -3 3 2 6 2 7 -2 9 -2 10 -2 15 4 17 -2
~<blu 2 2 4 9 10 -3 14 -3 16 -2 18 4
~<bod 9 -3 16 5
~<boh 6 -2 16 2 17 -7 18 11
~<boi 0 3 1 -2 7 -7 9 -4 11 11 16 -2 17 2 18 4
~<bol 5 15 6 2 8 -4 14 12 15 -3 18 -10
~<boo 1 -3 7 19 8 -2 10 -2 12 2 18 -9
~<bor 3 -9 7 -2 14 4 18 9
~<bot 0 4 8 -5 14 -11 16 17
~<box 2 12 5 13 7 -2 9 -3 10 -7 14 -5 16 3 18 -3
~<bra 6 6 7 5 9 -7 11 6 14 -6 15 4 16 4 18 -3
~<bre 1 13 3 8 4 3 5 -4 6 -2 9 -3 10 3 11 8 13 -3 14 4 16 -4 17 -2 18 -17
~<bri 2 -5 6 8 10 3 12 -2 15 2 16 2 17 -2
~<bro 1 -2 2 -2 4 2 5 3 6 3 8 -4 9 -2 12 -3 13 -2 14 4 15 -2 16 8 18 -2
~<bru 7 -2 9 21 13 4 14 -3 16 -2 18 -11
~<buc 9 2
~<bui 0 9 1 -3 6 -4 7 -3 8 9 14 -7 16 6 17 4 18 -4
~<bul 2 -12 7 7 10 15 14 -6
~<bur 1 -9 5 -4 7 5 9 -2 10 13 12 -3 18 2
~<bus 6 7 7 -3 14 -5 18 7
~<but 10 -5 11 4 12 7 13 11 16 -2 18 -7
~<buz 6 -2 7 3 9 -2 10 -2 14 -2 15 3 16 -2 17 15 18 -3
~<by> 0 4 1 -2 2 5 5 -4 6 9 7 -4 10 -4 11 -2 12 6 14 -9 15 -2 16 4 18 2
~<cab 2 -10 10 20 14 -3 16 -2 18 -3
~<cag 9 -5 11 -6 16 2 18 12
~<cal 0 -3 1 2 3 -2 5 -2 7 4 10 -2 12 6 13 -2 14 -4 16 -3 18 8
~<cam 1 -7 6 -4 7 7 9 -2 10 -2 14 7 16 -3 18 3
~<can 1 3 2 3 3 -4 5 9 6 -2 8 13 9 -7 10 -6 12 3 14 -12 15 8 16 -4 17 -2
~<car 2 -3 4 -2 6 3 7 2 9 -4 10 6 13 5 16 3 17 4 18 -11
~<cat 4 2 7 -3 15 -4 16 -2 17 14
~<cau 1 19 6 2 14 -3 16 -4 18 -6
~<cei 2 3 6 8 7 5 9 -5 14 5 15 -3 16 -2 18 -5
~<cel 1 -5 4 4 7 -2 8 -2 9 -4 10 2 14 -4 16 3 18 12
~<cha 7 3 9 -2 10 6 13 -3 15 3 16 -2
~<che 7 -2 10 -2 14 -2 15 2 16 5
~<chi 3 3 6 5 8 -2 14 4 17 -4
~<cle 0 2 1 -4 9 7 12 -2 16 -3 18 6
~<clo 8 -6 12 2 13 2 15 -2 17 5
~<cod 3 -2 8 -5 11 3 15 2 17 2 18 6
~<col 1 2 5 4 7 -2 8 -2 9 4 10 -2 11 7 16 -3 18 -3
~<com 1 3 2 -2 5 -2 7 8 8 -2 9 -3 12 5 13 -2 14 -3 15 -3 18 3
~<con 0 2 6 -4 7 -3 9 -2 11 -2 16 6 17 4 18 3
~<coo 0 10 11 -2 13 2 16 7 17 -5 18 -4
~<cor 1 3 7 -2 9 -2 17 7
~<cos 1 -4 2 -2 10 2 11 3 18 5
~<cou 2 -4 5 -4 6 3 7 -3 8 -2 9 -3 10 5 11 -2 12 -2 14 8 16 -2 18 8
~<cov 2 9 6 -2 9 -3 10 -2 14 7 16 -2 18 -3
~<cra 1 3 2 -2 6 2 9 2 10 -2 14 7 15 7 16 -3 18 -8
~<cre 6 11 9 -2 14 3 16 -2
~<cri 14 -3 17 11 18 -2
~<cro 2 -2 10 14 16 -2 18 -5
~<cru 6 2 14 5 18 -3
~<cup 5 -4 16 2 18 5
~<cur 1 14 10 -2 14 10 15 -2 18 -9
~<cut 0 -3 4 2 6 -2 8 2 9 -2 10 4 14 -2 16 11 18 -2
~<cyc 4 9 14 2 18 -2
~<da> 7 -2 9 -2 10 -2 13 -6 14 4 15 -2 16 17 17 -2
~<dac 1 11 6 6 10 -2 14 -5 16 -2
~<dam 1 5 6 2 7 -5 8 -2 9 -3 14 3 16 -4 17 -2 18 10
~<dan 1 3 2 -2 4 -3 6 5 7 -2 9 -2 10 3 11 -2 12 2 14 -3 15 -2 16 -3 17 -2 18 11
~<dar 2 -5 10 9 14 -3 18 4
~<das 0 -2 2 -2 6 2 8 2 12 -2 16 3 18 5
~<dau 2 -2 6 -2 7 -3 9 3 14 -3 16 6 17 -2 18 4
~<day 1 -10 2 -2 5 -2 6 -3 10 9 11 -2 14 -2 17 2 18 8
~<dea 6 13 14 -9 15 2 16 5 18 -5
~<deb 6 -4 12 3 14 3 18 3
~<dec 3 2 6 2 9 -3 14 8 18 -2
~<dee 14 5
~<def 10 17 12 -4 14 -15 15 3 16 5 18 3
~<dem 0 -2 1 4 2 -3 5 5 7 -2 8 -2 9 2 10 -2 16 6 17 -3 18 4
~<den 5 2 14 -5 15 -2 16 2 18 12
~<dep 9 2 10 3 15 2
~<der 2 4 9 3 14 5 15 -2 16 3 18 -7
~<des 7 -4 9 9 11 2 14 -2 16 -3 18 2
~<det 7 -2 15 8 18 -3
~<dic 8 5 9 10 14 -7 15 -2 16 -2 18 -2
~<die 0 -2 3 -2 4 -2 5 2 6 2 7 2 11 2 14 2 16 -3
~<dim 10 13 12 4 14 -4 18 -5
~<dir 0 2 1 2 5 2 6 -3 9 -2 12 2 13 3 14 7 16 -5
~<dis 1 -2 2 -4 4 -2 6 2 7 -2 9 -3 10 -3 12 3 13 16 14 -5 15 14 16 -2 18 -8
~<do> 0 -4 7 -8 9 -2 10 5 13 -2 18 19
~<doe 1 2 2 -2 3 -2 4 3 5 -3 6 -2 7 -2 9 2 10 11 11 -3 12 6 13 6 14 -7 18 -4
~<dog 4 -2 5 4 7 5 14 -3 16 4 17 7 18 -7
~<don 1 4 5 3 6 -2 8 -5 14 -2 16 -2 17 4 18 6
~<doo 0 -2 3 3 5 5 9 -4 10 -3 11 -2 14 11 16 -3 17 4 18 -7
~<dor 0 2 6 -3 11 -2 14 3 16 4 18 6
~<dow 2 13 3 2 5 -4 7 2 10 -5 12 7 15 -2 16 -2 17 -3 18 -4
~<dra 2 -2 7 -3 10 -2 13 4 14 9 16 3 18 -2
~<dre 5 3 11 6 18 -2
~<dri 0 -3 5 -4 6 -2 7 -3 9 9 10 -3 11 7 14 7 15 -3 16 -3 18 -3
~<dro 2 -2 6 3 7 -3 9 4 11 2 14 -3 16 -3 18 4
~<dru 2 2 7 8 9 -10 10 2 14 -2 17 2 18 3
~<dry 2 -4 7 -2 13 9
~<dum 7 4 9 -2 16 3
~<dun 13 3
~<dur 4 -2 6 4 9 -2 10 3 14 2 16 -3 17 -6 18 10
~<dus 7 2 11 4 16 -3
~<eck 6 6 7 3 9 -2 14 -4
~<egg 16 6 18 -2
~<eig 9 -2 14 -2 15 -2 18 10
~<eim 7 3
~<ein 0 3 2 4 5 -2 6 -2 7 -4 10 -5 11 -2 13 -4 14 4 16 3 18 7
~<eis 6 4 10 -2 11 20 14 -2 18 -14
~<ele 2 -2 9 -2 12 9 14 -2 16 2
~<emp 5 -3 6 2 9 4 10 20 12 2 14 -6 15 -2 16 -2 18 -10
~<end 12 4 18 -2
~<eno 8 17 14 -5 18 -6
~<ent 6 11 8 -9 9 -3 10 -3 14 5 15 3 16 3 17 -2 18 2
~<er> 1 -2 3 10 4 4 10 -2 14 -7 15 -2 16 -3 18 9
~<erd 0 11 7 -2 12 4 18 -8
~<erl 1 -5 15 2 18 6
~<err 16 -2 18 6
~<es> 0 6 1 7 2 12 5 -2 7 8 8 -2 9 -4 11 -3 12 -2 13 -2 14 -10 15 -2 16 -7 17 -3 18 4
~<ess 6 2 18 4
~<etw 7 5 10 -2 15 7 16 -2 18 -2
~<eve 1 6 2 -2 3 -4 5 2 6 -2 10 -3 11 -3 13 -2 15 -3 17 14
~<exa 14 3 18 10
~<exc 5 5
~<exp 1 4 4 2 10 -2 14 -4
~<fah 6 -2 7 13 8 -4 9 -4 10 -3 12 10 15 3 18 -9
~<fal 4 -3 6 -8 14 6 16 4 18 6
~<fam 1 -4 6 2 14 -6 16 -3 18 14
~<fan 0 -2 10 22 11 3 13 -15 14 -2 18 -2
~<far 6 -4 13 -6 14 3 16 15 18 -2
~<fas 5 2 6 4 14 -6 18 7
~<fat 4 9 14 3 16 -2 18 -4
~<fee 0 2 1 -2 2 2 18 2
~<feh 4 -3 6 -3 10 -2 13 3 14 13 15 3 18 -7
~<fei 3 2 9 -2 14 5 16 -2 17 -4 18 3
~<fel 4 2 7 -2 9 4 10 3 13 5 14 -2 18 -3
~<fen 6 -2 14 15 15 -4 16 7 18 -7
~<fer 5 4 7 -2 9 -2 10 9 14 -2 18 -2
~<fes 1 2 6 2 14 -5 16 -2 18 6
~<feu 0 9 1 -2 2 -2 15 11 16 -3 18 -6
~<few 7 -3 9 5 11 4 16 -2
~<fig 3 9 4 -2 7 -3 10 -2 12 2 14 -3 16 -3 17 10 18 -2
~<fil 1 -7 7 5 9 -5 16 -2 17 10 18 4
~<fin 0 -2 1 3 9 -2 14 3 18 6
~<fir 5 -3 7 -3 9 -2 10 -3 15 8 17 2 18 9
~<fix 5 4 14 -2 18 5
~<fla 0 -3 1 2 2 2 3 8 5 -2 7 -4 9 -3 11 3 12 2 13 4 14 -8 17 -2
~<fle 14 3
~<fli 2 -2 6 3 10 4 12 3 14 5 18 -8
~<flo 1 -2 3 -2 5 5 10 -2 14 2 15 2 16 6 17 2 18 -10
~<flu 0 -2 2 11 7 -3 9 5 15 3 17 -3 18 -3
~<foo 1 -3 5 2 6 15 10 -2 13 3 14 -4 16 -3
~<for 5 3 6 2 7 -8 8 -2 9 3 10 2 12 3 13 -2 14 -3 17 -2 18 8
~<fot 0 -2 3 2 9 -2 16 -2 18 9
~<fou 2 -3 6 5 7 13 9 8 10 -2 11 -2 14 -8 15 -2 18 -6
~<fra 3 3 12 3 17 -3 18 -2
~<fre 1 3 9 -4 10 -2 11 -2 13 5 14 -2 15 -2 18 10
~<fri 5 4 9 -3 11 -2 13 6 16 -2 18 3
~<fro 6 2 7 11 8 -5 9 -6 12 -3 13 -2 14 6 15 -3 17 5 18 -5
~<fru 5 -5 7 -2 11 3 12 -3 18 6
~<ful 1 12 2 -2 3 -3 6 -2 7 -2 9 5 10 -2 11 -3 14 13 15 -2 16 -5 17 10 18 -14
~<fun 0 7 2 6 9 -2 10 22 12 -2 14 -3 15 -4 16 -3 18 -15
~<fur 3 -3 4 -2 7 -3 9 5 10 -2 14 -4 16 2 17 2 18 11
~<fus 6 3 7 -3 9 3 10 5 13 -3 14 4 16 -6
~<gab 11 2 14 -2 18 3
~<gan 7 -4 9 6 10 -2 14 -2 16 -3 18 4
~<gar 1 -3 2 -2 7 -6 9 3 10 4 12 -3 16 6
~<gas 0 5 1 -2 15 -2 17 -2 18 6
~<gat 2 -2 10 4 14 -3 16 9 18 -3
~<geb 2 3 4 2 6 -2 7 2 9 14 10 -5 16 -3 18 -4
~<gee 6 3 8 -2 14 2 16 -2 18 3
~<gef 4 3 6 -10 7 -2 13 2 16 -3 18 15
~<geg 3 11 6 -3 9 -2 10 5 13 2 14 -4
~<geh 1 -2 4 -2 7 -3 10 -3 11 -2 12 3 13 3 14 8 16 -2 17 -2 18 2
~<gek 6 10 14 -3 18 -4
~<gel 0 3 6 7 7 -4 9 -2 14 9 15 -2 18 -5
~<gem 0 -3 2 3 4 3 5 -3 13 -2 16 2 18 3
~<gen 4 2 5 7 12 -4 14 -2 16 -2 18 5
~<gep 1 -3 7 7 9 -2 14 -5 15 3 16 -2 18 7
~<ger 10 -3 14 -6 16 6 17 13 18 -3
~<ges 2 -2 5 -2 6 5 7 -2 8 -3 9 -4 11 -2 14 15 15 -3 16 5 17 3 18 -6
~<get 0 -2 1 3 3 -2 7 -2 8 4 9 -3 11 5 14 -5 15 -3 16 -6 18 9
~<gew 7 -4 9 3 10 -4 14 3 16 11 18 -5
~<gin 18 3
~<giv 2 7 9 -3 10 -3 11 -5 14 2 15 -2 18 8
~<gla 1 2 4 3 6 -4 8 2 14 -12 16 10 18 2
~<gle 4 -2 6 -2 7 2 18 6
~<glo 1 4 2 -2 3 -3 5 -3 12 -10 13 2 14 4 16 -3 17 2 18 11
~<glu 3 -9 10 7 11 4 14 -2 18 8
~<go> 2 -3 5 -2 6 6 10 -3 12 5 18 3
~<goe 10 -2 17 11 18 -5
~<goi 0 3 6 2 9 -2 10 -8 11 14 14 -2 15 -2 16 -2 17 -2 18 2
~<gon 1 12 6 -2 8 3 15 -2 16 -4
~<goo 1 3 3 -2 7 2 9 -2 14 -2 18 6
~<got 0 2 2 17 9 -2 10 -3 13 -8 14 -2 15 2 17 -2
~<gov 8 2 14 -3 18 3
~<gra 1 -2 4 -2 6 -2 7 -5 9 17 10 -3 11 3 14 -7 15 -2 16 24 17 -2 18 -14
~<gre 1 24 10 -2 14 -4 16 -4 17 -2 18 -6
~<gri 12 8 14 -3 16 6 17 -4 18 -3
~<gro 5 5 6 15 7 -2 9 -2 12 -4 14 2 15 -2 16 -4 17 3 18 -6
~<gru 1 4 9 6 14 -2 18 -2
~<gue 1 -14 14 -3 15 2 17 6 18 14
~<gul 9 11 14 -5 18 -2
~<gun 3 -2 17 13 18 -6
~<gus 7 7 9 -4
~<gut 0 5 1 -2 6 5 10 -2 12 -3 14 16 16 -5 17 -2 18 -8
~<hab 7 5 10 -2 11 -3 15 10 17 -2 18 -5
~<had 2 -2 3 -4 4 -6 7 -2 8 2 9 5 11 -3 17 -2 18 13
~<hal 1 9 5 9 7 2 8 2 9 -4 11 -2 14 -2 15 -2 16 -2 18 -11
~<han 0 -2 1 7 5 6 6 3 7 -2 9 -3 14 -14 16 7 18 3
~<hap 2 3 5 2 9 -2 14 -3 16 -3 18 11
~<har 1 3 7 -13 8 3 14 9 15 -2 16 -2 17 2 18 4
~<has 2 -2 3 5 5 8 6 9 9 2 10 -2 11 -3 13 -2 14 2 15 -3 16 -3 17 -5 18 -6
~<hat 1 -2 2 12 6 -2 7 -2 9 -5 10 9 11 -2 13 -5 15 -3 16 2 18 3
~<hau 3 2 7 -3 8 15 9 4 10 -3 11 -2 14 4 15 -2 16 -5 17 -3 18 -2
~<hav 1 6 6 -4 7 -6 8 -2 12 -2 14 4 18 8
~<haz 14 13 16 -4 18 -2
~<he> 3 6 4 8 10 -2 16 -4 17 -2
~<hea 0 3 1 -2 4 -3 5 3 7 -6 9 7 10 -2 11 6 12 -4 13 3 14 4 16 -3 18 -5
~<hec 1 2 9 -2 14 -2 16 8 18 -3
~<hed 14 -3 16 5
~<hei 2 2 9 -3 10 -3 11 16 14 -3 16 -2 18 -3
~<hel 1 -3 5 -2 7 -3 9 2 15 2 17 2 18 2
~<her 0 5 1 -2 2 6 3 2 4 3 5 5 7 6 8 2 9 -6 10 -3 12 -3 13 -6 14 -5 15 -3 17 -4 18 2
~<heu 5 -4 6 4 7 -2 11 3 12 -3 15 -2 18 3
~<hi> 7 8 14 -2 16 -2 18 -2
~<hid 6 -2 14 -3 16 12 18 -5
~<hie 3 -2 5 7 7 -2 8 4 12 -2 16 -2 18 5
~<hig 1 -3 6 14 14 -13 16 -6 18 15
~<hil 1 3 3 2 5 2 10 -3 17 -3 18 2
~<him 5 11 12 -6
~<hin 0 -2 1 3 4 -2 5 2 7 -2 9 -3 10 -2 14 -3 15 3 16 11 17 -2
~<his 0 8 3 7 4 6 7 6 10 -2 13 -4 14 -3 16 -2 17 -3 18 -9
~<hit 0 14 3 12 7 -3 9 -2 10 -2 14 -4 17 -3 18 -5
~<hob 0 2 1 -2 13 3
~<hoc 7 12 9 -6 10 -4 16 11 18 -7
~<hof 1 2 5 -2 6 2 7 -2 12 -2 14 10 15 4 16 -5 17 3 18 -9
~<hol 5 7 6 8 7 -2 8 2 9 -3 10 -2 12 -2 14 2 15 -3 16 -2 18 -2
~<hom 1 4 5 2 6 -3 18 4
~<hop 7 -2 8 4 18 4
~<hos 7 2 9 5 14 -2 18 5
~<hot 1 9 7 -3 9 4 11 11 13 2 14 -5 16 -3 18 -5
~<hou 3 2 5 16 10 -2 12 -4 14 -6 15 -2 16 -3 17 2
~<how 0 -3 1 2 10 -2 14 -7 15 -2 17 6 18 11
~<hug 0 2 4 -3 10 2 14 2 17 3
~<hun 12 -2 14 -2 16 17 17 3 18 -6
~<hur 3 2 4 -4 5 2 12 -3 14 4 18 4
~<hus 0 3 3 -4 17 -2 18 9
~<hut 0 3 10 -2 15 3 18 4
~<ich 6 -2 9 -2 10 -4 12 -2 13 -2 14 -2 15 -2 16 -3 18 16
~<id> 6 -4 12 3 14 3 18 3
~<if> 14 2
~<ihr 3 -2 4 -2 14 -2 17 3 18 5
~<im> 1 2 2 6 4 -2 5 -4 6 -2 9 -2 10 4 14 -2 16 6 17 -3 18 -5
~<imm 2 -2 7 3 9 -3 10 13 11 -2 13 -2 14 -5 15 -2 16 -4 17 -2 18 12
~<in> 1 -2 5 3 6 -3 7 6 8 2 9 -2 12 -3 15 -3 16 4 17 2 18 -3
~<inf 5 4 6 -2 12 -2 14 4 18 3
~<inj 2 -2 4 4 6 -2 16 -3 17 2 18 3
~<ins 1 -4 2 -3 5 -3 8 11 10 6 18 -3
~<int 1 -3 3 11 6 -3 7 3 8 7 9 -7 10 4 15 5 16 2 18 -12
~<is> 4 2 6 2 7 3 9 -3 14 9 15 -2 16 -4 18 -9
~<ist 1 -2 2 -2 3 -2 5 2 7 -2 8 -3 10 5 13 -2 14 11 15 2 17 -3 18 -5
~<it> 0 2 2 -2 6 7 7 -2 10 -4 11 -2 14 -6 16 2 17 -3 18 13
~<its 1 8 5 -3 6 8 7 7 9 -5 10 -3 11 4 16 -3 17 -3 18 -8
~<ja> 14 -2 18 7
~<jah 1 -3 6 -2 7 -5 9 -2 14 8 18 9
~<jed 7 -2 8 20 10 -2 14 2 15 -3 16 -2 18 -8
~<jem 13 -4 16 5 18 8
~<jet 6 -4 14 7
~<joi 0 3 9 4 18 -4
~<jun 2 7 7 -2 9 -7 10 -3 14 2 18 8
~<jus 6 11 8 5 9 2 10 -2 14 -8 15 -2 16 -2 18 -2
~<kab 2 5 10 -5 16 5
~<kal 7 -6 9 9
~<kam 1 2 6 2 11 -2 14 -2 15 7 17 -4 18 -2
~<kan 1 -2 2 -3 4 2 5 -2 6 3 7 9 8 2 10 -3 11 -2 12 -2 14 8 16 -5 17 2 18 -7
~<kap 2 -4 6 -2 8 -2 9 4 14 2 15 -2 16 3 18 6
~<kar 1 5 2 -2 10 -6 16 6
~<kat 15 2 18 2
~<kau 9 -2 16 2 18 6
~<kee 0 2 1 -4 4 -2 5 -6 9 -2 10 -6 11 8 13 2 14 2 15 9 17 -2
~<kei 0 -5 1 -3 6 -2 7 -2 9 7 10 14 11 7 12 -2 13 6 14 -4 15 -2 16 2 17 2 18 -14
~<kel 0 4 4 -2 6 -2 7 10 9 -3 10 8 11 -2 13 -2 14 -5 16 3 17 -3 18 -2
~<ken 9 2 14 -2 18 2
~<key 8 7 14 -3 17 -2 18 5
~<kic 3 5
~<kid 7 -7 17 9
~<kil 8 2 16 3 17 2 18 -2
~<kin 1 -2 4 -2 6 -2 7 -2 8 -2 14 4 18 10
~<kit 3 -4 9 2 10 3 13 -2 14 -3 16 -2 17 -4 18 10
~<kla 1 5 7 3 9 -2 10 -3 12 2 14 6 16 -3 18 -3
~<kle 5 -3 14 18 18 -9
~<kli 0 -3 1 -2 2 2 5 15 9 -3 10 -2 13 6 14 -6 15 9 16 -2 18 -8
~<klo 9 24 14 -6 18 -8
~<kna 14 5 17 2 18 -4
~<kni 1 7 2 15 3 4 9 -2 10 -2 13 2 14 -5 15 3 16 -3 17 -3 18 -9
~<kno 0 4 6 -2 8 -4 9 4 14 -4 15 -2 18 7
~<kom 5 4 7 8 8 8 9 2 10 -4 12 3 13 -2 14 -7 15 -3 16 2 17 -3 18 -3
~<kon 6 5 10 3 16 -3 17 -7 18 10
~<kra 4 2 5 2 9 -2 16 -2 18 6
~<kri 1 2 7 2 11 -2 17 -3 18 2
~<kuc 1 3 7 2 9 -2 11 2 18 2
~<kuh 13 6 16 9 18 -6
~<kum 0 10 14 -2 18 -3
~<kun 11 2 18 3
~<kur 0 -2 2 3 6 -2 7 4 10 4 14 -3 16 -2 18 5
~<lac 1 3 18 4
~<lag 6 5 10 -2 12 4 14 -2 16 -2 18 6
~<lam 0 -2 2 9 7 -2 9 -2 10 17 12 -4 14 -2 18 -6
~<lan 7 -2 9 2 14 -6 18 8
~<lar 2 6 6 -2 9 2 10 -3 16 8 18 -4
~<las 0 2 2 -4 5 -2 7 -4 9 -3 11 4 12 5 13 -4 14 3 16 2 17 -2 18 6
~<lat 2 -2 8 4 9 -6 14 -4 15 -3 16 -3 17 5 18 12
~<lau 6 -2 7 4 9 5 10 -2 13 5 14 -4 16 3 18 -5
~<law 6 -4 7 -2 9 14 16 -6
~<lea 2 3 6 2 9 12 10 -3 11 2 14 5 15 -3 17 -2 18 -12
~<leb 1 -2 3 -2 11 -2 17 -3 18 10
~<lee 12 4 16 2 18 -4
~<lef 1 -8 3 -4 5 -2 6 -4 10 11 12 -7 14 -2 16 8 18 10
~<lei 0 2 4 3 6 -5 10 5 14 5 16 -3 18 -2
~<let 1 -4 5 12 9 -2 10 -2 14 4 15 2 18 -2
~<leu 1 3 10 2 18 2
~<lev 7 9 8 2 9 3 14 4 15 -2 16 -2 18 -6
~<lic 2 2 14 -3 16 9 18 -4
~<lie 5 -2 7 -2 9 -2 10 -4 12 3 13 -4 15 -2 16 26 17 -2 18 -6
~<lif 1 -2 2 -2 3 -2 4 -2 5 4 7 -2 8 -2 9 -2 10 -2 11 -2 12 22 15 -2 16 2 17 -2 18 -6
~<lig 1 -5 2 4 6 -2 7 -2 11 12 12 5 13 4 14 4 16 -4 18 -6
~<lik 6 -3 9 -4 10 2 12 3 14 2 15 -4 16 -3 18 8
~<lin 0 2 2 16 9 -2 10 -3 14 -3 16 -2
~<lit 12 3 13 2
~<liv 4 -2 5 3 6 -2 11 2 12 4 14 -2
~<lob 3 2 6 -5 14 6
~<loc 5 6 7 -4 9 -2 10 -2 11 -2 14 8 15 15 16 -3 18 -9
~<lol 8 2 16 4
~<lon 1 2 2 -2 6 -2 10 5 11 -2 14 -2 16 2 18 6
~<loo 2 -2 6 -4 10 4 14 2 16 -2 18 7
~<los 9 -2 10 4 14 10 15 7 16 -7 18 -6
~<lot 0 2 7 2 9 -2 14 -6 16 2 18 6
~<lou 8 -5 13 5 14 -2 17 15 18 -7
~<lov 12 -2 14 -3 18 10
~<low 14 -2 16 7 18 -4
~<luf 1 2 7 -2 11 3 13 2 18 -2
~<lum 6 2 16 -2
~<lyi 2 2 4 8 6 -3 14 -5 16 11 18 -5
~<mac 0 3 1 2 2 3 7 -2 9 -4 10 -2 13 13 14 -3 15 2 16 -5 17 -2
~<mah 9 2 14 2 18 -3
~<mai 0 3 6 -2 7 17 8 6 9 5 11 -2 14 -6 16 -2 17 -2 18 -10
~<mak 0 3 8 -2 10 -2 12 5 13 -2 14 -6 15 14 17 -4
~<mal 0 2 7 -2 11 2
~<man 1 4 5 -2 6 -3 7 13 9 -4 10 7 12 -3 14 -4 16 -4 17 -3 18 -2
~<mar 0 2 9 -3 10 -2 11 -2 14 3 18 9
~<mat 6 -2 7 -2 8 -4 9 2 14 23 15 -3 16 -5 17 -2 18 2
~<may 1 -13 7 -2 14 11 18 9
~<me> 0 -2 2 3 5 3 6 5 7 -2 10 -2 11 -2 13 -2 14 -5
~<mee 1 3 14 -2 18 6
~<meh 0 -3 6 9 7 15 10 -2 14 -7 18 -3
~<mei 3 5 8 4 9 -2 11 -2 12 3 14 -7 16 -2 17 4
~<men 3 29 4 -4 10 -2 11 -2 14 -4 16 -3 18 -8
~<mes 6 -2 7 3 16 2
~<met 0 6 2 -3 5 8 9 5 12 -11 16 -6 18 5
~<mic 3 10 5 4 8 -2 9 -2 10 -9 13 8 14 -5 15 13 16 -5 18 -8
~<min 5 5 6 -2 7 -4 9 -5 12 -3 17 2 18 6
~<mir 0 2 1 -2 2 8 6 -2 9 -4 11 -2 12 6 13 -7 14 -4 16 -2 17 -2 18 15
~<mis 6 7 8 -5 9 12 10 -2 14 12 16 -6 17 -2 18 -6
~<mit 0 -3 5 -2 7 3 8 6 11 -4 13 -2 14 -7 16 -3 17 2 18 12
~<mob 6 -2 7 -5 9 2 10 -2 14 -5 17 15 18 3
~<moc 11 2 18 3
~<mon 4 -2 5 -3 6 -3 12 9 14 -5 15 -4 16 2 17 -5 18 14
~<mor 3 -3 5 -3 7 -4 9 4 14 6 15 -2 16 -4 18 10
~<mos 14 23 18 -12
~<mot 5 3 11 5 12 2 14 -2
~<mov 0 -3 3 -2 5 2 18 6
~<muc 1 5 6 3 8 -4 10 -2
~<muh 4 -2 18 5
~<mul 1 6 9 -3 12 -2 16 7 18 -2
~<mus 0 -2 5 -2 6 3 9 5 10 -2 12 4 13 2 14 14 15 -2 16 -2 17 11 18 -23
~<mut 12 8 16 -2 18 -2
~<my> 0 2 1 -2 4 7 5 4 6 3 9 -5 10 -2 12 -2 14 -6 16 -8 17 -4 18 15
~<nac 0 4 3 -3 4 -2 7 -4 9 5 10 -3 14 -2 15 -2 16 -2 17 15 18 -4
~<nas 7 -3 9 3 14 3
~<nea 2 -3 4 -6 14 5 18 7
~<neb 5 -3 7 -2 8 -3 14 4 17 8
~<nee 0 -3 2 -4 5 -2 6 2 7 -3 8 3 9 11 10 4 11 2 12 -2 13 -3 14 6 17 -3 18 -9
~<nei 1 -6 4 -2 5 -4 6 -2 7 4 14 -3 15 -7 17 13 18 7
~<net 2 4 4 3 5 -3 13 -2
~<neu 6 -2 14 -4 15 4 16 -6 18 20
~<nev 9 -2 10 -2 14 3 15 3 18 5
~<new 2 -5 3 -2 5 -3 6 -2 7 -3 10 5 12 -10 14 13 15 6 16 -4 18 10
~<nex 1 7 10 -2 14 -7 15 -2 16 2 18 5
~<nic 2 -2 5 2 11 5 12 2 13 5 14 -4 15 -3 18 -2
~<nie 0 2 6 -4 7 -2 11 -2 12 2 14 2 18 5
~<nig 1 -5 2 -4 3 -2 5 -2 7 -3 9 5 10 16 11 -3 12 -2 13 -2 14 -7 15 -3 16 -3 17 26 18 -13
~<nin 6 -2 16 2
~<no> 0 -2 1 -2 7 -4 8 4 9 10 11 13 12 -2 14 -5 15 3 16 -5 17 -3 18 -7
~<nob 5 2 6 -2 14 2
~<noc 6 5 7 -2 9 -3 10 6 11 -2 12 -2 14 -5 15 -2 18 10
~<noi 12 7 18 -5
~<not 0 -2 2 -3 4 9 5 -3 10 11 11 2 13 -4 14 -4 17 -2 18 -4
~<now 2 -4 3 8 7 -6 8 -2 9 7 10 4
~<num 1 -2 9 -2 10 2 14 5 16 -5 18 8
~<nur 0 -3 6 7 7 -4 10 -2 11 2 13 6 14 6 16 -4 17 3 18 -10
~<obe 6 3 14 -2
~<obw 9 2 14 2 18 -3
~<of> 1 8 2 -2 3 -2 4 -2 6 -2 7 -5 9 2 10 -3 14 5 15 2 16 2 17 -2 18 2
~<off 0 6 1 -3 2 8 8 5 9 -4 11 -2 12 -2 13 -3 15 -2 16 -5 17 3 18 4
~<oft 9 4
~<ohn 8 18 9 -4 13 2 14 -3 15 8 18 -12
~<oil 0 -5 14 -7 16 22 18 -2
~<oka 6 4 8 -4 14 4
~<ol> 6 -2 16 2 17 -7 18 11
~<old 1 4 5 5 10 -2 12 -4 14 -4 16 3 18 2
~<on> 6 -4 7 -4 14 -4 16 4 18 5
~<one 2 -6 3 14 6 8 7 -4 8 13 10 2 14 -6 15 -2 16 -4 17 -2 18 -7
~<onl 2 -4 5 -3 6 5 7 -6 11 11 12 3 14 -2 18 2
~<ont 6 -3 7 2 18 5
~<onw 5 2 18 2
~<ope 5 -2 6 2 8 10 9 -2 12 2 14 5 15 -4 16 -6 17 -2 18 2
~<opp 5 4 11 2 14 -2
~<or> 0 -4 3 -9 8 4 14 3 15 -2 18 15
~<ora 1 17 16 -4 18 -6
~<org 14 4 18 4
~<oth 14 3 17 3 18 4
~<our 3 3 5 -4 6 -6 7 3 8 -3 9 5 12 -7 14 6 15 4 16 2 17 -3 18 6
~<out 0 3 1 4 5 7 6 7 7 2 9 -3 10 -2 11 5 12 2 14 -12 15 12 16 -4 17 -3 18 -14
~<ove 2 5 5 -3 6 15 8 -2 9 -6 11 -2 13 3 14 -2 16 3 17 -2 18 -10
~<paa 7 3 9 -3
~<pai 1 2 3 -2 7 5 10 -2 16 -3 18 6
~<pak 1 2 10 -2 18 6
~<pan 1 15 6 10 14 -9 16 -2 18 -6
~<pap 6 5 14 -3 16 4
~<par 1 -4 2 -2 5 -2 7 2 10 7 11 -2 12 -2 13 -2 14 2 15 5 16 10 17 -5
~<pas 6 2 7 -2 9 2 12 3 14 -5 16 -2 18 5
~<pat 4 -4 6 -3 9 5 14 3 16 4
~<pav 9 2 14 7 18 -5
~<pay 6 -3 7 -5 9 -2 12 2 14 4 16 4 18 6
~<peo 10 -3 12 3 14 5 15 -2 17 3
~<per 4 2 11 2 16 2
~<pfu 9 3
~<pho 9 -3 10 7 12 -2 14 -4 15 -2 16 -3 18 11
~<pie 1 -2 13 4 15 2 16 4 18 -2
~<pig 14 -2 16 7 18 -3
~<pil 6 -5 10 -12 11 19 14 -2 16 8 18 -4
~<pip 0 8 7 3 9 11 10 -2 16 -2 17 -2 18 -8
~<pla 6 -5 7 -5 9 3 10 -3 11 -2 12 -2 14 8 15 -2 16 2 17 2 18 5
~<ple 2 -4 3 -2 4 -4 6 -2 7 -3 8 -3 9 5 10 2 14 -2 15 2 17 4 18 8
~<plo 1 3 18 4
~<plu 5 -3 10 3 13 -3 18 7
~<pol 2 -4 6 8 14 -2 16 -2 18 5
~<pop 2 -15 6 6 10 17 14 -2
~<pos 9 3 12 3 18 2
~<pot 4 -3 10 -2 14 20 16 -2 18 -5
~<pou 7 -16 17 3 18 11
~<pow 2 19 14 -2 16 -2 18 -8
~<pra 3 -3 4 -2 6 11 8 -5 9 -2 10 -2 12 4 14 -5 15 6 16 -3 18 5
~<pre 5 4 6 -2 7 5 9 4 12 -5 14 -2 18 -3
~<pri 14 -3 16 -2 18 9
~<pro 2 12 5 -3 6 5 8 -7 10 -3 12 7 13 -8 14 3 18 2
~<pru 6 7 10 -6 14 11 16 -5 18 -5
~<pub 6 2 9 -3 14 3 18 5
~<pud 14 -3 16 13 18 -6
~<pus 8 25 14 -2 15 -5 16 -3 18 -8
~<put 4 -3 7 -4 10 4 12 7 14 8 16 -2 18 -3
~<qua 1 2 5 5 12 -4
~<que 9 3 16 2 18 -4
~<qui 12 3 16 10 18 -4
~<rab 0 3 10 -2 15 3 18 4
~<rad 0 -2 6 5 9 4 11 13 14 -5 16 -3 18 -5
~<rag 2 -5 9 -2 14 3 16 8 18 -2
~<rai 2 4 6 11 9 -2 10 -2 14 8 15 -2 16 -2 18 -8
~<ran 0 4 18 3
~<rat 6 -3 7 -2 9 3 16 9 18 -3
~<rau 1 4 9 -2 12 -2 14 -4 15 8
~<rea 5 10 6 -3 8 2 9 -2 12 8 14 -3 15 -2 16 -4 17 -2 18 -2
~<reb 6 -2 16 2
~<rec 0 2 5 -3 9 2 12 6 15 3 16 -4 18 3
~<ref 3 -6 4 -2 6 2 7 -3 9 2 10 -2 12 3 18 9
~<reg 6 5 7 -2 9 7 12 -3 16 -3
~<rei 6 10 8 3 12 -2 14 -8 15 -2 16 4
~<rem 2 2 6 -2 13 2 14 -2 18 8
~<ren 10 11 14 2 16 -2 18 -7
~<rep 1 -2 2 -3 4 -2 7 -2 9 9 11 -2 14 10 16 -2
~<res 4 8 5 -3 6 -2 10 5 12 3 13 -8 14 -3 16 5 18 2
~<ric 5 2 7 -6 9 6 14 4 16 -6 18 6
~<rie 0 5 2 2 7 -2 10 -2 13 5 18 -4
~<rig 3 9 6 2 8 -3 9 -2 14 -3 16 -4 18 6
~<rin 10 -2 15 -4 16 -2 18 12
~<ris 0 -2 7 8 9 -8 11 3 14 11 18 -5
~<roa 0 3 4 4 6 6 7 2 9 -4 10 -2 14 10 18 -10
~<roh 7 -2 9 6 18 3
~<rol 12 2 14 2 17 -2 18 6
~<roo 3 -3 6 -3 7 -2 8 -3 9 -2 11 -2 12 2 13 -2 14 10 15 -2 16 2 17 -3 18 8
~<rot 2 -4 6 3 10 -3 14 -2 15 6 16 4 18 -2
~<rou 6 -2 14 14 16 -3 18 -3
~<rub 1 2 6 -2 13 -2 16 11 18 -3
~<ruc 12 3 14 -3 16 2 18 5
~<ruf 5 2
~<run 2 2 9 3 10 -2 12 2 14 -3 16 -3 17 6 18 -2
~<rus 14 9 15 -3 18 -3
~<saf 18 4
~<sai 6 -2 18 5
~<sam 7 -2 9 5 13 2 18 3
~<sas 2 4 4 3 5 -3 13 -2
~<sat 6 3 10 -3 15 2 18 3
~<saw 2 -3 4 -6 10 2 13 2 14 3 18 7
~<say 3 2 7 7 14 -4 17 -2
~<sca 3 5 18 -3
~<sch 2 -2 3 -2 5 -2 8 7 9 -3 10 -2 11 -3 14 11 17 4 18 -4
~<sco 16 -2 18 7
~<scr 3 2 4 5 5 4 6 7 10 -2 12 8 14 -4 16 -3 18 -10
~<sec 3 -2 9 -2 13 3 14 -4 18 8
~<see 1 4 2 7 3 -4 6 2 7 5 8 -5 9 -2 10 -6 14 5 15 -3 16 -6 17 -3 18 9
~<seh 6 -5 10 -4 14 -2 16 5 18 16
~<sei 4 -2 9 2 10 -2 11 -2 12 6 14 -5 15 -3 16 9 17 -4 18 4
~<sen 2 -2 10 12 12 -2 16 -2 17 2
~<sep 3 2 9 2 14 -2 16 6 18 -2
~<ser 4 -2 11 2 12 4
~<sev 6 2 7 3 9 -3 14 4 16 -2 18 -2
~<sew 9 14 14 -3 16 -2 18 -4
~<sha 12 8 13 2 14 -2 17 2
~<she 1 3 4 6 9 -2 10 -3 14 -2 15 16 16 -4 17 -8
~<sho 1 -3 2 2 3 -3 5 -2 7 3 9 7 10 -3 12 2 14 -3 15 -4 16 -3 17 11
~<shu 5 12 8 4 16 -2 17 8 18 -11
~<sic 0 3 1 -2 4 -2 6 6 7 -2 9 3 10 2 11 2 14 6 15 -2 16 -3 18 -12
~<sid 5 3 6 -4 7 -8 9 12 16 11 18 -5
~<sie 0 5 1 11 4 3 6 -2 10 -2 12 -2 14 -4 16 -5 17 -4 18 -2
~<sig 4 -4 9 -2 10 8 14 16 15 -2 16 7 18 -13
~<sin 5 -3 7 4 9 6 14 -2 16 -2 17 -2 18 5
~<sit 4 2 12 -2 15 -3 18 6
~<six 4 -2 5 -5 12 4 17 3 18 4
~<ski 5 -5 13 2 16 2 18 7
~<sla 5 2 6 16 8 -2 10 -2 14 9 15 -2 16 -5 17 4 18 -12
~<sle 8 3 17 -5 18 6
~<sli 4 8 6 -2 9 -4 14 5 16 3 18 -4
~<slo 2 -2 3 -2 10 3 12 3 13 3
~<sma 1 -4 8 3 13 2 14 4 16 -2 18 3
~<sme 0 7 1 2 9 -2 11 2 16 6 18 -6
~<smo 1 -2 6 -2 7 -2 9 -2 13 -2 15 10 16 7 17 -2 18 2
~<so> 1 2 2 -2 3 2 7 -2 8 -3 10 -2 11 2 14 -2 16 2 18 6
~<soc 1 -2 9 -2 10 13 18 -2
~<sof 2 2 14 -3 16 7 18 -2
~<sol 1 -6 7 4 9 -2 10 2 11 -3 15 -2 16 -3 17 -4 18 12
~<som 2 -2 5 -3 6 -3 7 -2 9 -3 10 -2 15 5 16 7 17 6
~<son 1 -2 3 -3 4 -2 6 -8 9 -2 16 3 17 12 18 5
~<soo 9 3 12 2 14 -2 18 5
~<sor 14 2 16 -2
~<sou 1 3 7 2 14 -3 15 10 18 -4
~<spa 2 5 4 -2 8 2 15 -6 16 -2 18 8
~<spe 14 -3 15 8 16 6 18 -3
~<spi 0 6 5 -6 10 -2 14 4 16 18 18 -12
~<spl 6 7 7 -8 9 10 14 -2 18 -2
~<spr 2 2 6 -3 7 -4 9 12 13 3 15 3 16 -3 18 -5
~<spu 7 2 9 3 13 4 14 -2 18 -2
~<squ 14 13 17 -2 18 -3
~<sta 0 -2 1 3 3 3 4 -4 5 3 6 4 13 3 14 -6 15 -4 16 3
~<ste 1 2 6 2 7 4 11 -2 15 -2 16 2 18 2
~<sti 1 10 3 2 5 -2 6 -3 7 -3 9 2 10 -3 16 6 17 -2 18 -2
~<sto 1 6 5 -2 10 12 12 2 13 6 14 -8 15 -2 16 2 17 -2 18 -10
~<str 3 5 4 2 5 -2 6 3 7 2 8 8 11 -2 14 -7 15 -3 16 7 17 -2 18 -8
~<stu 4 4 5 4 6 5 10 -2 12 -3 13 2 15 -2 16 -6 17 4 18 2
~<sud 11 2 14 -2 18 3
~<sup 0 -4 7 -5 9 6 16 3 18 2
~<sur 1 3 6 -4 14 3 18 -2
~<sus 6 2 14 -2 18 4
~<swe 0 8 4 10 14 -2 18 -7
~<tab 2 6 4 2 10 -3 14 3 16 -2 18 -3
~<tag 0 7 7 -2 8 2 10 2 14 -3 16 12 18 -11
~<tak 2 -2 4 2 9 2 10 -4 11 -3 13 9 14 7 15 -2 16 -6
~<tal 14 -3 16 3 17 3
~<tan 0 -3 3 2 18 2
~<tap 2 4 7 -5 9 14 11 -2 13 -2 14 2 18 -4
~<tas 7 -3 9 17 12 -8 16 -2 18 4
~<tax 8 2
~<tea 8 -2 9 2 14 -2 15 2 18 3
~<tel 0 -3 4 -2 18 7
~<ten 7 -16 9 2 17 3 18 11
~<ter 1 -10 2 -2 3 -2 6 -3 7 -2 9 3 10 -2 14 -4 15 2 16 -3 17 3 18 20
~<tes 8 -2 9 3 10 -2 15 7 16 2 17 -2 18 -2
~<tha 1 -3 2 -2 3 -2 4 -2 5 -2 7 -2 10 -4 12 2 13 -2 14 -3 16 5 18 14
~<the 13 -2 14 3 15 -2 16 2 18 2
~<thi 1 2 3 -2 4 3 5 9 7 -2 8 3 10 -3 11 -2 12 -3 14 -2 15 -2 16 -5 18 5
~<tho 0 5 13 -3
~<thr 2 3 4 5 5 -2 7 7 9 -6 10 -2 11 -2 14 -5 15 -2 16 3 17 -3 18 9
~<tie 3 2 6 -3 7 13 9 -2 16 4 18 -9
~<til 1 2 6 -9 10 -2 14 15
~<tim 6 -2 10 3 11 -2 14 -4 15 -2 17 2 18 13
~<to> 0 -2 1 2 5 -3 9 3 10 -4 11 -2 12 4 14 -3 15 -2 17 -3 18 9
~<toc 3 5
~<tod 5 17 6 3 14 -5 18 -8
~<toi 5 2 9 10 14 -2 18 -3
~<tol 5 2 9 2 14 2 18 -3
~<tom 8 4 14 -2 15 -2 16 -3 18 4
~<too 11 3 14 -2 18 2
~<top 1 3 6 -6 15 12 16 -2 18 -4
~<tow 6 3 7 4 9 -3 14 -2
~<toy 4 -2 6 -9 18 9
~<tra 5 4 7 -2 10 11 14 -4 15 -6 18 2
~<tre 0 -2 1 5 6 3 7 2 9 -2 10 -3 14 3 15 -2 16 4 17 -2 18 2
~<tri 0 8 3 10 8 -2 10 4 13 -3 14 16 16 -4 17 -2 18 -17
~<tro 7 -2 11 3 13 4
~<tur 2 3 3 6 5 2 7 6 8 2 9 -5 10 -6 12 -2 15 3 16 -4 17 3 18 -7
~<tv> 2 -6 10 7 17 3
~<twi 5 -2 6 -2 9 -2 11 2 12 3 14 4 16 2 17 2 18 -2
~<two 2 -2 3 24 5 2 6 -3 7 -3 10 -2 11 -2 14 -2 15 -2 16 -3 18 -3
~<ube 2 -2 6 12 7 -2 9 7 12 -2 14 -3 16 -3 17 2 18 -4
~<uhr 3 2 8 -2 16 -5 18 7
~<um> 0 2 3 2 6 8 14 -4 17 -3 18 2
~<umg 14 17 16 -2 18 -9
~<ums 1 2 4 2 7 2 11 -2 17 -4 18 2
~<umz 1 -3 10 2 18 2
~<und 2 7 3 2 5 -2 6 9 7 7 8 -2 9 -4 10 -2 11 -2 14 -3 15 -3 16 2 18 -6
~<une 14 19 16 -3 18 -6
~<unl 9 -2 15 20 18 -14
~<unr 13 3 14 -3 18 5
~<uns 1 2 5 3 6 3 7 9 9 6 10 -3 11 -2 12 -4 13 -3 14 -11 15 -2 16 6 17 2 18 -4
~<unt 1 3 2 -4 6 -2 7 2 8 12 11 -2 14 -3 15 -4 16 -3 17 4
~<up> 1 17 2 -4 4 2 5 -2 6 9 7 10 9 -4 10 -3 11 -2 12 6 13 4 14 -9 16 -9 17 -2 18 -10
~<ups 3 4 7 2 9 -2 17 13 18 -10
~<urg 0 -3 5 -2 7 -2 9 2 12 2 15 3 17 2 18 2
~<url 18 4
~<us> 3 3 5 10 6 3 9 3 10 -2 12 -4 15 -2 16 -4 17 8 18 -8
~<use 2 -4 5 -5 10 9 13 -3 18 6
~<val 9 10 14 -2 18 -5
~<ver 0 -3 2 7 4 -2 6 -2 7 -4 8 -2 10 2 12 -4 13 4 14 -3 15 5 16 4 17 -3 18 5
~<vie 1 2 3 -3 7 -8 9 -2 10 -2 11 -2 14 -4 16 -3 18 20
~<vol 16 5 17 14 18 -13
~<vom 1 -3 6 16 7 -4 9 -2 10 7 14 -4 16 -3 18 2
~<von 4 3 6 3 7 3 9 -2 14 -6 16 8 17 2 18 -4
~<vor 1 7 3 -3 6 7 7 -4 9 2 15 -3 16 2
~<wac 6 -5 9 13 14 -2 16 3 18 -2
~<wai 6 6 12 2 14 -4 18 2
~<wal 1 2 5 2 7 3 8 10 9 -2 10 -3 11 -2 14 6 15 -2 16 8 17 -2 18 -13
~<wan 3 -2 5 -4 6 3 7 6 10 -3 12 -2 14 2 16 -4
~<war 1 -5 7 -2 9 -7 10 5 11 8 12 -3 13 2 14 -5 15 -2 17 -3 18 15
~<was 9 9 10 -4 13 2 14 -4 15 -2 16 3 17 -2
~<wat 7 8 9 14 10 -2 11 6 12 -2 14 -5 15 -2 16 -4 17 3 18 -9
~<way 1 -3 6 16 7 2 9 -2 10 -2 16 -4
~<we> 1 -2 3 -2 11 3 14 -6 15 2 17 -3 18 10
~<wea 3 -2 6 -3 11 6 12 -2 14 -2 16 2 18 5
~<web 14 2 17 2 18 4
~<wed 6 3 14 -3 18 4
~<wee 1 -2 8 2 10 -2 11 -2 12 -2 16 2 17 4 18 2
~<weg 1 -3 6 -3 7 -5 14 -4 16 6 17 5 18 8
~<wei 0 2 9 -4 14 -5 16 5 18 6
~<wel 5 3 7 -2 9 -3 10 -2 12 -2 14 -3 18 14
~<wen 1 10 2 12 7 -2 10 -7 13 -2 14 -4 15 -2 16 -3 18 3
~<wer 1 -4 2 -2 6 -3 9 4 12 -2 13 -3 14 13 16 -3 17 7 18 -3
~<wet 6 -2 7 -2 9 -3 14 23 15 -2 18 -3
~<wha 9 -2 15 -2 16 2 18 8
~<whe 1 -2 4 -5 6 3 7 -2 9 5 10 4 12 4 13 -4 15 7 16 -2 17 -2 18 -2
~<whi 1 2 2 -2 7 -2 9 -3 10 7 11 2 13 -2 14 2
~<who 0 -2 1 -6 7 -3 9 3 18 15
~<why 2 -3 11 -2 18 10
~<wie 0 18 1 -2 5 -2 6 -3 7 -5 9 3 10 -2 11 -2 13 -6 14 -5 15 -2 16 6 18 2
~<wif 0 2 1 -2 3 3 4 10 18 -5
~<wil 2 -4 4 -4 8 3 9 3 12 3 14 -4 15 -2 16 4 17 -5 18 8
~<win 6 9 7 -2 18 -2
~<wip 14 2
~<wir 6 -3 7 6 10 5 11 -3 15 -2 16 -4 17 2 18 3
~<wit 0 -4 3 -2 4 -2 5 -3 6 -4 7 -4 10 4 12 4 16 -2 17 8 18 6
~<wla 6 -3 16 2 18 5
~<wo> 16 2
~<woc 2 -2 9 6 10 4 12 2 14 -3 16 3 18 -4
~<woh 0 4 8 3 9 -3 11 9 14 -5 15 -4 16 -4
~<wok 6 2 12 2 14 -3 15 -2 18 7
~<wol 1 2 16 2
~<won 4 2 8 -3 13 4 14 13 16 -4 18 -5
~<wor 5 -4 6 -4 9 3 10 18 13 -6 14 5 16 -2 17 -6 18 4
~<wou 1 -2 7 -2 10 2 12 2 15 -2 16 -2 18 9
~<wro 6 -2 7 -2 12 5 14 4 18 2
~<wur 0 -3 3 4 5 -3 6 -3 8 6 10 -2 13 -2 14 9 15 -4 16 3 17 -2
~<www 14 4 18 4
~<yar 2 15 3 -2 7 13 10 -8 14 -4 16 -3 17 12 18 -14
~<yea 3 -2 4 -2 7 -5 9 -3 10 -2 12 2 14 5 18 7
~<yel 0 14 1 -2 7 -2 9 -2 18 -2
~<yes 18 7
~<yet 3 3 8 -2 14 3 18 2
~<you 2 4 5 -3 7 -10 9 -3 12 4 15 -2 16 -2 18 16
~<zah 0 4 1 -4 7 -4 14 -5 18 13
~<zau 2 -4 7 -2 9 4 14 6
~<zeh 7 5 9 -2
~<zei 1 5 7 3 10 -2 11 3 12 -2 13 3 14 -4 17 -4 18 3
~<zer 6 10 14 -8
~<zie 6 18 9 -3 13 2 14 -6 16 2 18 -10
~<zim 6 4 8 -5 14 3 18 2
~<zis 0 5 18 -3
~<zu> 5 -2 8 -3 10 3 14 3 15 -2 16 -3 17 -2 18 12
~<zum 7 2 13 -2 16 -3 18 6
~<zun 0 -3 1 -2 11 18 13 10 14 -2 16 -2 18 -11
~<zur 14 -2 18 5
~<zus 0 2 1 -2 5 2 6 -4 9 -2 10 -2 14 3 18 8
~<zwe 5 7 7 -6 14 2 15 3 16 2 18 -7
~<zwi 1 -2 5 7 16 -5 18 5
~<ава 6 -2 7 4 9 8 11 -2 14 5 16 -3 18 -4
~<авт 0 2 4 -3 5 -2 11 -2 16 -3 18 9
~<аж> 2 15 6 3 7 -3 12 2 13 -9 18 2
~<але 7 -2 10 2 11 3
~<асф 6 -3 14 8 18 -2
~<баб 12 4 15 2 16 -2
~<баг 7 -4 9 -5 11 -3 12 2 14 8 16 3 18 4
~<бал 1 2 4 10 14 -2 16 3
~<бат 11 6 15 3 17 -2 18 -2
~<бач 18 4
~<без 4 -2 8 4 9 7 10 3 14 -3 15 -2 18 -2
~<бет 6 -2 14 2 18 2
~<бои 11 2
~<бок 18 5
~<бор 3 -2 18 7
~<боя 4 3 6 2 13 2 14 -2 15 -2 16 -2 18 2
~<бру 7 -3 12 3 14 -2 16 4
~<буд 7 -2 9 4 11 -2 12 2 14 -2 15 -2 17 -3 18 11
~<бул 14 2 18 8
~<бур 6 4 16 -2
~<бют 3 7 6 -3 14 3 17 -3
~<бє> 7 21 9 -6 10 -2 12 -2 13 2 14 -2 18 -7
~<бєт 2 17 13 -9 18 -2
~<біг 2 2 6 3 9 -2 10 -2 17 2
~<біл 0 3 3 2 4 2 5 -2 9 -2 10 5 11 -2 12 -6 14 5 16 -5 18 4
~<важ 0 3 10 13 14 -7 16 -2 17 2 18 -2
~<ваз 3 -8 6 -3 10 3 16 2 17 -3 18 10
~<вал 1 30 14 -6 16 -2 17 -2 18 -10
~<ван 9 4 12 6 14 4 18 -7
~<вас 4 2 18 5
~<ваш 13 2 14 -2 18 5
~<вдо 6 -2 8 -2 14 -2 16 2 18 9
~<вдя 9 3 14 -2 16 2
~<вел 3 2 5 -3 7 -2 9 3 15 6 18 -2
~<вес 7 -3 8 2 9 2 11 -2 13 -2 15 -2 17 12 18 -2
~<веч 1 4 2 -2 7 4 8 2 14 -2 15 -2
~<вже 5 8 6 -2 7 3 10 -2 11 9 14 -4 15 -2 17 -2 18 -2
~<вжи 0 -3 6 2 14 -2 16 -4 18 8
~<виб 5 3 8 4 9 -2 10 11 13 -2 14 14 16 -2 18 -19
~<вив 1 -3 16 13 18 -4
~<вии 5 2 18 2
~<вик 10 2 12 5 15 2 18 -2
~<вим 2 -2 10 12 12 4 18 -5
~<вин 10 2 15 2 18 3
~<вип 1 -2 2 2 4 24 5 2 6 -2 9 2 14 -8 16 -2 18 -7
~<вир 10 2 14 -2 17 2
~<вис 5 14 6 -8 7 -2 9 2 16 9 18 -9
~<вит 5 10 10 -2 12 -4 13 8 15 -2 18 -6
~<вих 9 -2 17 9 18 -2
~<вкл 14 15 18 -7
~<вми 10 2 11 2 13 3 15 -2
~<вно 2 -2 10 3 17 8 18 -4
~<вог 1 5 13 -4 14 -2 15 15 18 -11
~<вод 3 -2 7 3 9 22 14 -2 18 -12
~<вол 6 3 14 -4
~<вон 1 2 2 5 3 3 4 2 6 2 14 -5 15 -2 16 -3 17 -5 18 5
~<вос 13 2 18 3
~<впа 6 2 14 -2 18 3
~<все 1 20 5 -4 7 -3 9 5 10 -4 12 3 14 -5 15 -2 16 -5
~<вст 0 -4 6 -2 7 17 14 -2 16 -2 18 -4
~<всь 9 4 11 -2 18 4
~<всі 9 -2 14 3 18 2
~<вхо 6 2 10 2 14 -4 15 2 16 -2 18 6
~<вхі 8 3 14 3 18 -2
~<від 0 6 1 -2 2 5 4 -3 7 3 9 4 10 -2 11 -6 13 -2 14 3 15 2 17 -2
~<віз 10 -2 12 2 14 16 15 -2 16 -2 18 -5
~<віи 1 4 4 2 6 2 9 -2 14 -3 15 -3 16 -2 18 6
~<вік 0 -2 1 9 4 8 14 -3 16 -2
~<він 4 13 5 7 9 -2 10 -4 11 2 12 -7 14 -5 16 -2 17 -2 18 2
~<віт 4 2 9 -2 10 -2 18 6
~<газ 0 11 6 -4 9 -2 11 -6 14 3 18 4
~<ган 13 2 17 2 18 2
~<гар 3 -2 9 6 11 11 13 -2 16 -3 18 -4
~<гер 4 3 15 2 18 3
~<гли 0 -3 5 -3 14 2 16 2 18 2
~<гна 4 2 9 -2 10 -2 18 3
~<гов 9 13 11 -3 12 5 18 -6
~<год 5 27 12 -7 14 -2 18 -7
~<гол 6 11 14 -3
~<гор 1 4 2 -3 3 -4 9 6 10 -2 11 -2 13 8 14 -2 16 -2 17 -2
~<грі 13 2
~<гуд 4 -3 9 17 12 2 13 2 14 -2 18 -8
~<гул 1 5 2 -2 7 5 10 -2 16 2 18 -2
~<гіл 6 5 14 -7 16 6
~<дад 7 -6 9 15 11 -2 18 -2
~<дат 1 -2 9 3 10 2 15 4 18 -2
~<дах 6 10 7 2 10 -2 12 3 16 -2
~<две 1 5 5 5 6 -2 7 -2 8 8 9 -4 10 -3 12 -3 15 8 16 -3 17 4 18 -9
~<дво 1 -4 3 2 5 -2 6 -3 7 9 9 -2 11 -2 12 -2 14 7 15 12 18 -13
~<дві 8 3 11 -2 14 18 18 -13
~<де> 1 -13 2 -2 9 -3 12 2 18 17
~<ден 2 2 6 3 8 2 9 -4 11 -2 14 -2 16 -2 17 10 18 -4
~<дер 3 2 6 3 14 7 16 -13 18 4
~<дес 14 2 18 3
~<дзв 15 5
~<див 14 -4 18 7
~<дим 15 3 16 5 18 -3
~<дис 9 8 11 -2 12 4 18 -3
~<дит 0 5 3 2 4 6 11 -2 14 -6 15 2 17 -3
~<дих 0 2 1 9 4 2 9 2 16 -4 18 -3
~<дня 14 -3 16 4 17 2
~<до> 3 -3 4 2 9 -2 10 -3 11 2 12 -2 13 2 15 -3 16 -3 18 14
~<доб 2 2 6 3 14 -4 16 2 18 5
~<дов 6 3 7 -4 10 -3 14 -7 18 12
~<дог 7 -2 9 2 11 2 16 2
~<дод 6 2 7 3 8 -2 10 -3 15 -2 16 5 17 -2 18 6
~<док 7 2 9 -3 16 -3 18 6
~<дол 1 4 14 -2 18 4
~<дом 2 -5 9 11 10 -2 11 -3 14 -2 15 13 16 7 18 -11
~<дон 2 6 13 2 17 -2 18 2
~<доп 3 2 9 3 10 -2 12 -2 13 -2 14 -3 15 -2 17 -4 18 9
~<дор 6 -7 9 -3 10 7 14 16 15 -2 16 12 18 -16
~<дос 7 -2 14 -2 16 -2 17 2 18 5
~<дощ 7 16 14 -3 18 -3
~<дро 2 5
~<дру 3 4 11 2 12 2 16 -2 17 -4 18 4
~<дуж 1 -3 7 -5 9 -2 14 -3 16 3 17 4 18 6
~<душ 9 21 14 -4 18 -8
~<дяк 5 -2 6 -2 10 -2 17 -2 18 15
~<дід 15 2 16 -2 18 4
~<діл 18 3
~<діт 1 -2 6 4 9 2 10 2 11 -2 12 -2 16 -9 17 3 18 6
~<еле 9 -2 10 14 13 2 14 -2 18 -7
~<жек 18 2
~<жив 14 2 18 3
~<жит 13 2 17 2 18 2
~<жод 10 3 18 -2
~<жін 4 4
~<за> 6 -2 9 -4 10 -3 14 -3 17 -2 18 17
~<заб 4 3 5 -2 6 2 12 -9 13 2 14 -2 15 -2 16 -3 18 15
~<зав 4 2 6 7 9 -2 15 -3 16 -3 17 -2 18 6
~<заг 1 3 13 -2 15 5 16 2
~<зад 4 2
~<заз 9 3 14 -2 16 2
~<зак 3 -4 4 -3 6 -2 7 2 8 -2 9 2 14 2 18 7
~<зал 2 2 6 8 7 2 9 2 10 -2 14 -4 18 -5
~<зам 2 2 5 2 8 13 11 -2 14 -9 15 6 16 -2 18 -8
~<зап 5 -2 6 -2 9 2 10 6 11 3 12 7 14 -3 15 2 18 -6
~<зас 3 -4 5 5 6 -2 7 -7 9 8 14 6 18 -3
~<зат 14 6
~<зах 0 -3 5 12 10 3 14 -3 16 -4
~<зач 6 -2 14 10 17 -2 18 3
~<зая 0 3 6 -2 14 -2 18 5
~<заі 14 13 15 5 18 -8
~<збо 14 -2 18 10
~<зве 1 2 9 -2 10 -2 14 -2 16 -3 17 14 18 2
~<зви 2 2 6 -5 16 4
~<здр 2 2 14 2 18 2
~<зем 2 9 7 28 10 -4 14 -3 15 -2 16 -3 18 -13
~<зла 7 -2 9 3 10 2 13 3 14 3 15 3 16 -4 18 -5
~<зли 0 -3 7 -4 9 9 13 2 16 -2
~<змо 0 2 2 3 5 -3 8 -2 10 2 14 -2 16 -4 18 11
~<змі 9 3 14 -2 15 16 16 -2 18 -7
~<зна 1 2 9 -2 13 -2 14 7 18 2
~<зно 0 3 11 -2 17 -2 18 9
~<зну 10 2 15 3
~<зро 0 -3 7 -2 9 -2 16 -2 18 14
~<зуп 3 4 4 2 12 2 18 -2
~<зі> 0 -2 2 4 3 3 6 2 7 8 9 2 14 -7
~<зір 7 6 8 5 9 -5 14 -5
~<иде 1 5 7 2 14 -3 16 -2 18 5
~<иог 1 -3 4 3 12 2 13 2 14 -2 15 -2 16 2 18 2
~<ишл 9 -2 18 4
~<каб 2 8 5 14 10 6 12 -4 14 -3 16 -4 18 -7
~<каз 4 3 15 2 18 3
~<кал 9 17 14 -3 18 -5
~<кам 14 2 15 5 18 -3
~<кан 7 5 9 3 16 -2 18 -2
~<кап 6 -2 12 2 14 5 18 -4
~<ква 0 5 7 -2 8 7 9 4 10 -2 11 -7 15 2 18 -4
~<кви 18 3
~<кві 3 -6 4 -2 14 -2 17 -2 18 18
~<кин 2 2 6 3 9 -2 10 -2 18 3
~<клу 1 27 6 -6 14 8 15 -2 16 -2 17 -2 18 -14
~<клю 8 4 14 -3 15 13 18 -6
~<кни 8 3 15 -2 18 3
~<кож 1 4 2 -2 7 5 10 -2 14 -2
~<коз 6 6 18 -3
~<кол 1 -2 2 3 4 -3 6 -2 7 -6 9 9 11 -2 12 2 13 -2 18 6
~<ком 5 2 7 6 9 -3 10 -2 14 -7 16 2 18 7
~<кон 1 -9 7 -2 11 -2 13 10 16 6 18 2
~<кор 1 19 9 -3 10 5 14 -3 16 -4 18 -8
~<кот 0 17 9 -2 11 2 18 -9
~<кра 0 -2 5 -2 7 2 9 7 14 4 18 -4
~<кри 0 -3 3 3 5 2 14 -2 15 -3 17 9 18 -3
~<кро 4 6
~<кул 15 2 16 -2 18 4
~<кух 0 3 7 2 10 -2 11 -2 15 -2 18 3
~<кущ 6 -3 16 -3 18 9
~<кім 7 11 9 -3
~<кіо 14 -6 18 6
~<лам 10 19 12 -2 14 -2 18 -6
~<лас 18 7
~<лед 1 -8 6 10 7 -3 9 2 11 2 13 8 14 -3 18 -5
~<леж 2 8 10 -2 18 2
~<лет 6 3 14 5 18 -4
~<лис 1 -3 6 11 11 -2 14 -3 16 8 18 -7
~<ллє 7 -2 9 3
~<люд 1 -2 3 5 4 3 7 -3 9 4 10 -2 11 -3 12 4 14 3 17 -2 18 -7
~<літ 2 3 9 -2 11 -2 12 2 14 2
~<ліф 5 16 6 -2 9 -2 11 -2 12 21 13 -2 14 -5 15 -2 16 -3 17 -3 18 -14
~<ліх 10 8 18 -3
~<ліч 0 -3 9 -3 18 4
~<маб 14 -2 16 7 18 -2
~<маи 10 -2 14 -4 16 -4 18 13
~<мал 5 11 9 8 11 -2 14 -2 18 -8
~<мам 12 2
~<мат 4 3 6 2 13 2 14 -2 15 -2 16 -2 18 3
~<маш 2 10 5 -3 6 -3 8 -2 9 -3 10 -2 13 4 15 -2 16 -2 17 4
~<мен 3 3 18 -2
~<мер 5 -2 6 2 10 -2 11 13 12 4 16 -2 17 -2 18 -4
~<меш 0 2 12 4 14 -6 18 10
~<ми> 0 3 1 2 2 -2 4 -3 5 16 6 -2 7 3 9 -4 10 -3 12 -2 14 2 15 -2 17 -2 18 -2
~<мии 7 8 9 -6
~<мин 1 2 4 -2 7 -2 9 11 10 3 14 -2 18 -6
~<моб 5 -2 6 2 12 3 14 -3 18 5
~<мов 6 4 14 -6 18 6
~<мож 4 -3 5 4 6 5 8 3 10 -2 12 2 15 -2 16 -6
~<мор 4 2 7 -3 13 3 14 -2 15 2 16 -2 18 6
~<моя 3 2 16 -2 18 5
~<моє 10 2 15 2 18 4
~<мус 5 2 16 10 18 -3
~<мы> 6 -2 10 2 14 -3 17 3 18 4
~<мяч 6 -3 7 -3 9 2 12 4 18 8
~<міг 7 3 14 -2 18 4
~<між 5 23 8 -3 9 -2 10 -2 12 -3 14 4 16 -2 18 -9
~<міс 3 -2 7 -2 9 10 10 2 16 2 18 -2
~<на> 1 3 5 -4 6 2 9 -2 10 -3 11 -3 12 5 14 5 15 2 16 2 17 -2 18 -4
~<нав 2 6 6 -3 16 5
~<над 5 2 7 -2 16 3 18 4
~<нам 0 14 3 -2 7 -5 8 3 9 7 11 -9 13 2 14 -3
~<нап 7 2 10 11 16 -2 18 -4
~<нар 2 5 4 -2 7 -3 9 -7 11 3 18 5
~<нас 3 -4 5 10 7 5 9 3 10 -2 12 -3 13 -2 14 -3
~<нах 6 4
~<наш 2 2 9 -2 14 2 18 2
~<не> 1 -2 4 3 7 2 10 5 12 4 13 4 14 2 17 -2 18 -11
~<нед 9 -2 12 4 14 14 16 12 18 -18
~<нез 6 -11 14 -5 16 12 18 5
~<нем 1 2 3 -2 4 -2 5 -2 7 -5 9 13 11 10 14 -3 15 -2 17 -2 18 -4
~<нео 18 2
~<неп 0 -4 9 5 14 -3 16 6 18 -2
~<нет 6 -3 9 11 11 -3 12 4 14 -4 16 -2 17 2 18 -2
~<неі 18 6
~<нов 2 -2 11 -2 14 -2 16 2 18 8
~<ні> 7 3 14 -3 18 8
~<ніх 1 -2 9 -2 12 -3 14 -2 16 4 18 10
~<ніч 1 8 7 -2 8 3 16 -5 18 2
~<обл 14 14 16 -2 18 -5
~<обр 6 -6 10 2 16 3 17 2 18 2
~<обі 10 2 16 -2 18 2
~<ого 2 4 6 -7 7 -2 10 -2 14 13 16 -2 18 -2
~<одр 3 3 9 2 18 -2
~<ози 2 2 14 2 18 2
~<опа 7 2 11 8 18 -5
~<опл 14 -2 16 3 18 2
~<осв 10 3
~<отв 6 -2 10 2 14 -3 17 3 18 4
~<очі 1 20 7 -3 14 -3 16 -4
~<пад 6 11 16 -5
~<пал 1 4 16 -2
~<пар 5 -2 7 14 9 -3 12 -9 16 -2 18 10
~<пах 0 3 18 -2
~<пер 2 4 3 -3 5 -4 6 -3 7 4 9 -4 10 10 11 -2 13 -2 14 4 15 -2 16 2 17 -2
~<пис 5 3 10 2 14 2 15 2 16 -2
~<пит 14 -4 16 2 17 2 18 2
~<пиш 14 -2 16 3 18 3
~<пла 1 -12 7 7 9 -4 14 13 16 -2 18 7
~<пли 0 2 1 2 4 2 6 -4 9 -2 10 -3 13 2 14 8 16 -3
~<по> 7 2 9 3 11 -2
~<поб 3 -4 6 -3 10 2 14 12 17 -5 18 6
~<пов 1 7 5 13 6 3 9 -3 11 -2 12 10 13 -2 14 -5 15 3 16 -7 17 -2 18 -12
~<пог 0 12 3 8 4 3 6 -5 7 -2 9 4 11 -9 13 3 14 2 16 -2 17 -2 18 -8
~<под 10 2 14 8 18 -5
~<пож 1 -6 12 -2 14 14 18 4
~<поз 6 3 7 -3 12 2 18 5
~<пок 1 -3 10 2 15 2 16 11 18 -3
~<пол 1 2 4 2 9 -2 10 -2 12 4 18 2
~<пом 9 4
~<поп 7 -2 10 3 15 2
~<пор 4 2 7 -5 9 8 12 3 14 -2 18 -4
~<пос 13 -2 18 6
~<пот 4 3 11 -3
~<поф 14 16 18 -7
~<пох 6 -6 14 18 18 -5
~<пош 6 -4 14 9 15 4 18 -3
~<поя 1 3 4 -2 9 2 10 3 14 -3
~<пра 2 14 5 -2 7 -2 12 3 13 3 14 -5 16 -2 18 -6
~<пре 9 5 16 3
~<при 1 -10 4 -3 5 -2 6 12 9 -2 10 5 12 5 14 -5 15 -2 16 2 17 -2 18 7
~<про 0 -2 2 -3 3 -2 4 2 5 -2 9 6 10 2 11 -4 12 2 14 7 15 2 16 -5 17 -2
~<пят 1 2 5 6 9 -3 10 -2 12 2 14 -2 15 4 18 -2
~<пів 5 14 18 -9
~<під 1 4 2 -2 5 -2 7 14 8 4 9 -5 10 -2 13 -2 14 2 15 -3 16 2 17 -2 18 -3
~<піс 6 -3 7 -9 9 3 14 12 16 3 18 3
~<піш 1 3 6 4 7 -2 10 -2 11 3 12 3 13 -4 14 -5 16 -2 18 8
~<раз 5 2 6 2 9 -2 16 2 18 2
~<раи 9 -3 16 3 18 4
~<рак 7 4 9 5 18 -5
~<рап 2 2 14 2 18 2
~<рем 6 -3 7 -6 9 3 14 16 17 6 18 -9
~<рин 12 2 14 -2 18 4
~<роб 4 2 9 -2 18 3
~<роз 0 -3 5 -4 7 -4 12 7 16 13 18 -5
~<рок 9 -2 14 18 16 -3 18 -4
~<ром 1 5 14 -2 18 4
~<рух 10 2
~<різ 3 2 14 -2 16 2 18 4
~<річ 5 2 9 -2 10 -5 18 8
~<сад 2 2 6 3 9 -2 10 -2 18 3
~<саи 7 3 9 -3 16 -2 18 4
~<сам 3 -3 5 14 6 -2 9 -3 10 -2 11 2 13 -2 14 -3 15 -2 16 -3 17 4 18 4
~<сва 16 9 17 9 18 -9
~<свя 17 2 18 4
~<сві 1 3 9 -2 10 20 12 4 14 -6 16 -2 18 -9
~<сер 0 2 2 3 7 2 13 -2 14 -2 16 -4 18 6
~<сил 4 2
~<сиф 9 2
~<ска 4 3 10 11 14 -2 15 2 18 -4
~<скл 6 4 7 -2 9 8 14 -6 16 9 18 -8
~<скр 0 -2 14 7 15 3 16 -2 17 -3 18 2
~<сла 9 5 18 -2
~<сли 14 -2 16 17 18 -7
~<сло 6 10 7 3 14 -2
~<сме 12 -2 16 8 18 -3
~<смо 4 -2 9 -2 16 9 18 -2
~<смі 1 8 4 -2 9 -2 14 -2 16 14 18 -7
~<сні 16 4
~<соб 5 2 9 -2 12 -3 14 2 17 14 18 -5
~<сол 1 5 14 -2 18 4
~<сон 5 2 10 -5 18 8
~<спа 2 3 17 2 18 -2
~<спи 16 2
~<спл 9 -2 14 3 18 2
~<спо 1 -2 6 -2 10 -2 14 3 18 6
~<ста 6 -3 9 -3 10 -3 14 5 16 -3 18 13
~<сте 2 -3 5 -2 6 4 7 7 9 -2 14 19 18 -13
~<сти 2 4
~<сто 5 2 6 -8 14 7 16 5 18 -5
~<стр 10 5 16 -2
~<сті 4 2 5 -3 6 11 9 -3 10 -2 11 -2 12 2 14 3 15 -2 16 8 18 -8
~<сус 1 9 3 2 6 -3 7 2 9 -3 14 -2 17 6
~<сух 1 -3 6 7 18 -3
~<схо 9 2 10 -2 12 2 16 11 18 -6
~<сьо 5 -2 12 5
~<сяя 18 6
~<сід 5 2 10 -5 18 8
~<та> 0 -3 1 5 6 2 14 -4 16 -8 18 14
~<так 4 -2 5 2 7 -6 10 4 14 9
~<там 1 4 2 -2 7 4 12 -3 14 -3 18 2
~<те> 5 3 11 4 14 -2
~<теж 18 5
~<тел 5 -2 6 2 12 3 14 -3 18 5
~<тем 10 -5 12 2 18 6
~<теп 1 2 7 -2 9 3 11 2 16 -3 18 2
~<тер 12 2 16 -2 18 2
~<теч 2 2 7 4 9 3 10 -2 13 3 18 -4
~<тиж 7 -3 9 10 11 10 12 2 18 -9
~<тис 9 3
~<тод 14 -2 16 3 18 3
~<тор 2 7 7 -5 9 -3 13 -4 18 8
~<тра 3 -3 9 10 16 3 18 -2
~<тре 9 3 10 3 11 -2 12 -2 14 21 15 -2 16 -10 17 -2 18 -5
~<три 6 7 8 6 9 -3 10 -2 16 -3 18 4
~<тро 5 -2 6 -2 7 -2 8 -2 14 9 15 3 16 -3
~<тру 0 3 4 -2 9 12 14 6 18 -9
~<трі 2 -10 6 3 9 14 10 -2 11 -2 15 11 16 -2 18 -8
~<тут 5 2 12 -3 16 -4 18 9
~<тяг 1 -2 13 6 16 2 18 -3
~<тяж 15 3
~<тіл 2 2 10 2 14 -2 17 3 18 2
~<уде 2 -2 10 4
~<уже 0 2 5 12 6 -4 9 3 10 2 12 -6 14 -5 16 -2
~<уми 9 2
~<уні 7 5 9 4 18 -4
~<упа 15 2 16 -2 18 4
~<ура 16 2 18 2
~<уря 3 -4 6 -2 7 2 14 2 18 6
~<усе 5 11 9 -2 18 -2
~<усм 4 2 6 3 7 -2 14 -2 15 2
~<фар 6 3 14 3 16 -2
~<фас 6 -9 14 4 16 12 18 -3
~<фон 7 30 10 -3 14 -3 16 -2 18 -12
~<фот 6 2 7 3 8 -2 10 -3 15 -2 16 5 17 -2 18 6
~<хво 15 3
~<хло 2 2 4 14 6 -8 9 -2 10 -2
~<хма 4 2 9 -2 10 -2 18 3
~<ход 5 -2 7 -2 9 3 11 -2 12 11 14 -2 16 2 18 -6
~<хол 9 4 11 3 13 5 14 -2 18 -3
~<хоч 7 -3 10 2 15 2
~<хто 1 2 3 -4 5 -2 12 3 13 -2 14 -3 16 -3 17 -2 18 17
~<це> 7 -3 13 -2 14 -2 16 -3 18 10
~<цег 14 -3 16 5
~<цю> 8 3 15 -2 18 3
~<ціл 17 3 18 -2
~<цін 0 -3 13 2 14 -3 18 9
~<час 0 3 6 -5 10 4 14 2 18 4
~<чек 12 -3 18 4
~<чер 3 -2 4 -3 5 -2 6 2 7 2 9 7 10 -4 13 4 14 -2 18 2
~<чи> 9 -2 14 2 18 12
~<чол 3 2
~<чом 1 2 10 -2 14 -3 18 6
~<чор 1 29 14 -6 16 -2 17 -2 18 -10
~<шан 14 -3 16 4 18 3
~<шви 1 -2 5 -3 6 -3 7 -2 8 -2 14 8 15 -2 18 8
~<шип 0 6
~<шко 13 2 18 3
~<шкі 6 3 7 -3 12 2 18 5
~<шла 7 3 9 -3
~<шма 6 3 14 -3 16 3
~<шос 5 7 6 -2 8 -2 14 -2 18 4
~<шук 4 3 15 2 18 3
~<шум 11 6 17 -2
~<щас 18 6
~<щир 14 4 16 -2
~<що> 3 -2 7 -2 9 16 11 -2 14 -3 16 -3
~<щод 7 -4 9 5 14 -3 16 3
~<щом 9 -2 14 3 18 2
~<щон 15 -2 17 8
~<щос 1 15 9 -2 10 -5 11 -2 14 -2 16 8 18 -8
~<як> 8 3 10 2 15 4 16 -2
~<іде 5 2 7 2 12 3
~<із> 5 9 6 3 7 -4 9 2 14 -4 16 5 18 -7
~<іме 4 2 18 5
~<інш 18 5
~<ірж 7 -6 9 10 18 -2
~<іск 2 7 13 2 15 -7
~<іст 1 19 7 -3 10 -2 14 -3 18 -4
~aar> 7 3 9 -3
~abbi 0 3 10 -2 15 3 18 4
~abe> 11 -2 15 14 17 -2 18 -5
~abel 2 6 6 -2 10 4 14 -2 16 5 18 -4
~aben 3 -2 7 2 9 5 12 -3 14 -4 15 -2 16 -5 17 3 18 4
~aber 9 2 12 4 18 -2
~abfa 6 7 14 -2 18 -2
~abfl 9 6
~abge 1 -2 6 4 7 2 8 -3 9 -3 10 -2 14 5 15 3 16 -2 18 4
~abla 9 11 18 -5
~able 2 -5 4 2 10 15 14 8 16 -3 18 -9
~abou 1 -7 5 2 6 3 18 3
~abov 6 12 7 4 9 -3 14 -5 16 -2 17 7 18 -8
~abre 9 2 14 2
~abro 6 2 14 -2 18 4
~abwa 9 7 16 -3
~aby> 11 3 17 12 18 -8
~ace> 1 -9 3 -3 4 -3 7 -3 8 2 16 -4 18 20
~ach> 0 -2 1 3 2 -2 5 9 6 9 7 -4 9 6 10 -3 11 -2 12 -2 14 -6 15 -2 17 -4
~achb 0 5 1 3 3 -4 4 -2 10 -4 14 -3 17 12 18 -3
~ache 0 6 6 -2 7 10 8 -2 9 -3 10 -3 13 -2 14 -4 15 2 16 -5 18 5
~achi 1 3 2 4 9 -4 13 15 14 -2 16 -2 18 -7
~achs 2 2 7 -4 9 6 14 -9 16 4 17 2 18 4
~acht 3 -2 5 -2 8 -4 9 -3 11 2 17 27 18 -15
~ack> 1 4 2 -2 3 -2 4 -7 5 2 9 7 10 9 11 -2 14 4 15 -3 17 -2 18 -8
~acke 0 -2 5 -5 6 -4 9 17 12 5 14 8 15 -2 16 -4 18 -9
~ackl 1 4 2 -2 15 12 18 -7
~acks 3 -5 6 3 16 -2 17 -2 18 10
~acro 2 -4 6 -2 10 8
~act> 18 2
~actl 18 8
~addr 7 4 9 -2 14 2 18 2
~ade> 3 2 6 2 11 2 12 -2 14 -3 18 6
~aden 1 -2 16 3 18 5
~adia 0 -2 7 3 11 14 16 -4 18 -3
~adig 14 17 16 -2 18 -8
~adin 7 7 9 -5
~adly 9 2
~adt> 3 -2 17 4
~adva 18 2
~adwe 6 8 7 -3 9 6 14 -8 18 -2
~ady> 5 10 7 3 9 -5 12 -7 14 4
~afet 18 4
~aff> 5 5
~affi 14 -3 16 6 18 2
~afte 14 3
~afti 18 3
~agai 2 -4 3 2 5 -2 7 -6 8 -2 9 3 12 10 16 -6 17 -4 18 11
~age> 6 2 7 2 9 -8 10 2 11 -3 14 -4 15 3 16 8 17 -2 18 5
~agen 5 3 7 -3 9 -3 10 -3 15 -4 16 10 18 4
~ager 6 2 16 -2 18 4
~ages 5 7 6 -2 7 3 9 5 12 -5 14 -2 16 -2
~agie 10 5
~agli 8 3 14 -2 18 2
~aglo 7 -2 9 3 14 18 18 -12
~ago> 0 -2 3 3 7 -2 18 3
~agre 16 2
~agt> 2 -4 3 -7 9 -2 14 2 16 6 17 13 18 -3
~ahle 0 4 10 5 18 -2
~ahlt 1 -5 7 -4 9 2 14 -3 18 13
~ahme 11 2 14 -2 18 3
~ahn> 7 4 9 -4 14 6 18 -4
~ahna 9 2
~ahnu 9 2 14 2 18 -3
~ahr> 1 -3 9 -2 18 7
~ahrb 14 7 18 -3
~ahre 3 -2 7 11 10 -2 14 7 16 -3 18 -6
~ahrl 3 -2 7 -2 14 4
~ahrr 8 -5 9 -4 14 2 15 6 16 5
~ahrs 2 2 12 16 16 -4 18 -6
~ahrt 9 7 14 -4 16 -3 18 8
~aid> 3 -2 6 -2 14 -3 16 -2 18 14
~ail> 14 11 18 -3
~aili 7 10 18 -4
~ain> 0 2 4 -2 5 -2 6 -2 7 4 8 2 9 11 10 -2 11 -2 12 6 15 -2 16 -3 17 -5 18 -4
~aini 5 4 6 14 7 2 9 -2 14 -6 18 -3
~ains 1 10 7 -3 9 -5 14 3 16 6 18 -4
~aint 7 6 10 -2 14 2 16 -4 18 2
~air> 0 4 1 7 6 9 13 -2 14 -5 16 -3 18 -4
~aire 9 7 18 -5
~airs 1 12 2 4 3 8 4 -4 5 -2 6 3 7 5 9 -4 10 -2 11 -2 14 -8 15 -3 16 -4 17 4 18 -5
~airw 1 -7 2 -6 10 6 16 9
~aite 6 -2 12 2 18 4
~ake> 1 2 2 -3 9 -2 11 -2 14 -6 15 2 16 2 18 8
~aken 4 3 7 3 9 -2 10 -2 16 -2 18 3
~akes 0 2 5 -3 8 -2 9 3 10 -6 11 -2 12 12 13 8 14 5 15 7 16 -6 17 6 18 -21
~aket 1 2 10 -2 18 6
~akin 2 4 3 12 5 -3 6 5 7 -7 8 -2 9 3 10 -3 11 3 12 3 14 -4 16 -2 18 -6
~aks> 9 -4 13 4 14 14 15 7 17 -2 18 -9
~alar 0 3 1 4 5 7 8 -2 9 -2 10 -4 12 -2 14 -2 15 5 16 -2 17 6 18 -8
~alco 1 -3 5 7 6 -2 11 -2 14 -4 15 -3 16 5 18 8
~ald> 5 2 16 -2 18 5
~alf> 5 17 6 2 14 -2 18 -10
~alk> 1 -2 5 2 6 -5 7 3 8 10 14 -4 16 11 18 -8
~alko 5 -2 6 -6 14 9 18 8
~alks 6 2 14 -2 18 2
~all> 0 -2 1 -2 6 -6 7 4 10 6 11 -3 14 7 15 -2 16 2
~alle 4 2 6 -3 7 -3 10 -2 12 3 13 -2 16 -3 18 7
~alli 7 2 9 -2 14 -2 18 7
~allo 1 -3 7 -3 10 -2 13 2 14 -2 17 4 18 2
~alls 4 -4 6 -3 8 2 14 3 15 -3 17 2 18 9
~allt 3 2 6 -4 9 2 10 -2 14 -4 16 2 17 -2 18 9
~ally 2 2 6 -2 14 -2 16 -2 18 7
~alre 9 -2 12 -2 14 4
~alt> 9 -2 10 -3 11 16 14 12 15 -2 16 -2 18 -16
~alte 2 4 7 -4 10 3 11 -2 14 -2 16 2
~alve 9 10 14 -2 18 -5
~amag 7 -3 9 -3 11 2 14 2 18 5
~ambu 18 4
~ame> 1 -7 6 -3 7 6 10 -2 14 5 16 -4 18 5
~amen 6 2 8 -2 11 -2 16 -2 17 -3 18 5
~ames 1 3 9 2 18 -2
~amil 1 -4 6 2 14 -6 16 -3 18 14
~amin 3 2 4 6 5 5 7 7 10 -2 12 -3 14 -3 16 -2 17 -2 18 -5
~amme 5 5 6 -10 7 -2 12 -3 13 3 14 6 16 -3 17 7 18 3
~amml 1 2 5 3 18 2
~amn> 1 6 7 -3 12 2 14 -2 16 -3 17 -2 18 6
~amp> 1 -6 2 4 7 -2 10 17 18 -5
~ampe 0 -2 1 4 2 6 9 -2 10 16 12 -4 14 -9 17 2 18 -4
~ampl 14 4 18 4
~ance 6 6 7 2 8 -9 9 -2 10 -3 14 7 15 -2 16 4 17 -2 18 3
~anch 1 -3 6 11 9 -2 10 6 14 -12 16 10 18 -5
~and> 0 2 1 4 4 3 5 2 6 2 9 -3 10 -3 11 -2 13 -2 15 -2 16 -2 17 2
~ande 6 8 9 -2 10 -2 14 12 15 -2 16 -4 17 -2 18 -2
~andi 0 2 6 -2 12 2 14 -5 18 12
~andl 5 6 14 -3 18 4
~andn 6 2 15 2 16 -2 18 3
~ands 9 5 18 -2
~andw 0 -3 2 -3 10 3 16 7
~andy 16 -2 18 6
~ane> 3 -2 6 5 14 -4 17 3
~anel 6 7 14 -5
~anfa 2 2 12 3
~ang> 2 2 5 -2 7 -2 8 -4 9 -3 10 7 12 -2 14 -3 15 2 16 7 17 10 18 -10
~anga 17 2
~ange 0 -2 1 7 3 7 4 -2 5 2 10 3 11 -2 14 -3 15 2 17 -2 18 -3
~angi 1 2 2 4 5 3 6 5 10 -2 14 -3 16 -2 18 -3
~angl 6 12 14 -4 16 -5
~angs 2 -3 10 5 12 2 14 -4 16 2 17 10 18 -4
~angt 0 -2 5 -2 9 -2 10 -2 12 9 14 -6 16 2 18 7
~anin 1 -4 2 -2 6 2 14 9 16 -2 18 2
~ank> 0 -3 1 2 6 -6 8 -3 10 -3 11 -2 12 2 13 3 14 20 15 -2 17 -2 18 -3
~anke 4 -2 6 -3 9 -2 10 4 13 2 14 -9 15 -3 17 -2 18 23
~anks 1 -4 2 -2 6 -2 10 -2 15 -2 16 3 18 11
~ann> 1 -2 2 -3 3 -2 5 -3 6 3 7 7 8 3 9 -3 14 -5 16 -4 18 6
~anno 5 2 15 5 18 -3
~annt 6 3 10 4 12 4 14 -2
~ans> 6 5 7 8 9 -3 14 -5 16 5
~anse 10 2 18 2
~answ 4 3 5 2 12 -3 16 -2 18 6
~ant> 0 -2 1 4 5 9 6 -2 7 3 9 -7 10 -4 11 -2 12 -2 14 -8 15 7 16 -5 17 2 18 4
~ants 0 2 6 2 7 -2 8 2 18 -2
~antw 7 2 14 4 16 -3 18 3
~any> 5 -2 6 -2 8 5 14 -2 15 -3 16 -2 18 9
~anyo 3 -2 8 10 14 -5 15 -2 17 2 18 5
~anyt 3 3 8 -2 9 2 15 -2 16 4
~anz> 9 4 18 2
~anze 5 -2 7 -3 9 4 11 2 12 4 14 -3 16 -2 18 2
~aper 14 4 18 2
~apon 3 -2 6 -2 16 2 18 4
~appe 5 3 6 2 10 -4 11 -2 12 -2 14 6 15 14 16 -4 17 -2 18 -6
~appo 0 -3 18 5
~appy 2 3 18 3
~aps> 7 -2 9 2
~apse 6 3 14 2 18 -2
~aput 2 -4 6 -2 8 -2 9 4 14 2 15 -2 16 3 18 6
~arag 3 2 7 3 9 -2 10 4 12 -3 14 2 16 9 18 -10
~aran 6 3 13 2 18 3
~arbe 1 -2 4 4 6 -2 10 -2 13 -5 16 9 18 3
~arce 7 2 9 -2 10 -2 15 17 16 -3 18 -5
~ard> 1 -2 2 9 3 3 5 -5 6 -3 8 -2 9 -2 10 -5 11 -2 12 -5 13 7 14 8 15 -2 16 -5 17 9 18 -3
~arde 1 -3 17 2 18 9
~ards 5 2 6 2 12 -3 14 7
~are> 2 2 3 9 4 2 6 2 8 -2 9 -2 11 -3 12 -4 14 -8 16 -3 17 3 18 3
~area 6 2 9 -3 14 3 18 5
~ared 3 4 6 -2 14 3 17 -2 18 -2
~aret 0 -3 16 9 18 -2
~arf> 18 3
~arge 2 6 6 -2 9 2 10 3 13 -3 16 7 17 -2 18 -5
~arie 4 -3 9 2 14 3
~arin 0 8 3 -2 4 -2 7 -2 9 8 15 14 16 -7 17 3 18 -14
~ark> 2 -6 6 -3 7 2 10 19 11 -3 14 4 16 3 17 -2 18 -8
~arke 1 -2 3 2 6 3 7 -2 14 2 15 -4 16 -5 18 13
~arki 11 2 16 2 18 4
~arkp 6 -3 14 2 16 23 18 -17
~arks 2 7 15 -6 16 -2 18 6
~arly 2 -3 4 -6 6 3 16 3 18 8
~arm> 0 2 1 3 5 5 8 -2 9 -10 10 -4 11 3 12 -2 13 2 14 -3 15 3 17 9 18 -5
~arme 3 3 9 -4 11 14 16 -3 18 -5
~arn> 1 4 10 -3 14 -4 17 4 18 6
~arou 10 -2 15 6 17 2
~arpe 14 -2 16 3 17 3 18 -2
~arpl 18 3
~arre 14 -3 17 7
~arro 17 -5 18 9
~ars> 1 -2 4 -4 7 -5 10 -2 14 3 18 12
~art> 2 -6 4 -5 9 -3 13 15 14 2 17 5 18 -5
~arte 1 -2 5 3 9 6 10 13 12 -4 14 -10 18 -4
~arti 13 2 18 4
~arto 1 5 2 -2 10 -6 16 6
~arts 3 2 14 -3 15 -2 16 5 17 -3 18 7
~arty 1 -2 3 -3 18 10
~arum 7 -4 8 2 9 5 14 -2 16 3 18 2
~arvi 6 2 12 2 14 -3 15 -2 18 7
~arz> 1 9 14 15 18 -14
~arze 14 -2 15 2 16 -2 18 7
~arzt 4 4 9 2 18 -3
~asab 9 2 16 2
~asch 6 -2 7 2 12 -8 13 10 14 -4 16 5 18 4
~ase> 2 -4 3 -2 4 -4 6 -2 7 -3 8 -3 9 5 10 2 14 -2 15 2 17 4 18 8
~asem 7 6 9 3 12 3 14 4 15 -2 16 -2 18 -3
~asge 0 -3 7 -2 13 5
~ash> 2 10 7 -2 9 2 10 -10 16 2
~ashb 7 -3 9 8
~ashe 0 -5 2 -4 8 3 11 3 13 19 14 -3 18 -6
~ashi 1 3 2 4 9 -3 10 -2 13 6 18 -2
~asin 7 4 9 2
~ask> 5 -3 7 -2 8 4 12 5 14 -2 18 3
~aske 7 -2 17 5 18 -3
~asle 0 3 13 -2
~asph 14 10 18 -4
~ass> 1 2 6 -2 7 4 8 2 9 -2 10 -2 14 -9 16 11
~assa 3 2 6 4 14 -3
~asse 1 -2 5 -2 7 2 9 14 10 -3 11 4 13 -2 14 -2 15 -2 16 -2 18 -5
~asst 2 16 9 -2 11 6 12 2 13 -9 14 -4 16 -2 18 -4
~ast> 2 -4 6 5 7 -4 9 -3 15 2 16 -4 17 -2 18 13
~aste 1 -2 2 18 5 -2 7 -3 9 10 10 -8 11 -2 13 -2 15 2 16 14 17 -2 18 -16
~asti 6 -11 16 13
~astr 15 2 18 2
~astw 5 3 14 -2 18 3
~asza 16 2 18 2
~atas 15 2 18 2
~atch 8 6 9 -3 12 9 14 -2 15 -3 16 -3 17 10 18 -4
~ate> 2 -2 7 -2 9 7 11 -2 14 -4 15 8 16 2 17 4 18 -6
~ated 0 -4 9 2 14 5 18 4
~aten 7 2 10 -2 11 -2 15 -2 16 5 17 -4 18 7
~ater 7 7 9 11 10 -2 11 5 12 -2 14 -5 15 -3 16 -4
~ath> 7 -2 9 10 10 -2 14 -2 16 2 18 -3
~athe 1 5 4 12 10 -2 12 -3 17 -2 18 -2
~athr 1 -2 6 -4 7 6 10 10 13 -9 14 6 18 -4
~atin 11 13 14 -2 16 3 17 2 18 -9
~atio 0 -5 14 3 15 -2 16 -2 18 8
~ator 0 -2 7 2 10 -3 11 12 12 7 14 -3 16 -4
~ats> 7 -3 11 8 17 15 18 -12
~atsc 7 2 9 6 14 -3 18 -2
~atta 2 -2 3 -4 4 -4 6 3 14 6 15 -3 17 -2 18 11
~atte 6 -4 7 -4 8 -2 9 8 10 -2 14 8 15 5 16 -3 17 -2 18 3
~atun 2 3 7 -2 9 -2 18 5
~atur 10 -3 14 2 15 2 18 3
~atz> 6 -2 7 -5 9 15 14 -2 15 -2 16 20 18 -12
~atze 16 3 18 2
~atzt 5 2 7 7 9 -3 16 -2 18 4
~aub> 6 -3 16 4 18 3
~aube 6 2 14 2 18 -2
~aubt 1 -5 15 2 17 2 18 3
~auch 0 -2 1 2 2 -2 5 -2 6 -2 7 7 9 -5 11 4 12 -2 14 -4 15 6 16 3 17 -2
~auer 5 2 7 -3 8 2 9 2 14 -4 16 2 18 5
~auf> 1 2 6 -3 7 -2 9 2 10 -2 12 -2 14 -3 16 13
~aufe 7 4 9 -2 12 3 13 -2 14 -2 15 13 16 -3 18 -4
~aufg 0 12 8 6 12 9 13 -7 14 -6 15 2 16 -5 18 -2
~aufs 16 24 18 -16
~auft 1 -2 7 2 9 8 14 -2 16 4 18 -4
~aufz 4 -2 5 -2 9 -2 12 16 14 -4 18 -2
~auge 1 16 16 -4 18 -6
~augh 1 15 12 2 14 -2 17 -2 18 -4
~aum> 1 5 2 -2 6 -2 7 -2 9 -7 11 -2 12 -4 15 -2 16 12 18 7
~aume 14 -2 16 5
~aun> 2 -4 7 -2 9 4 14 6
~aund 13 16 14 -2 18 -7
~aus> 0 6 1 8 5 7 6 -2 8 4 9 2 12 -2 14 -4 15 -2 16 -8 17 -2 18 -4
~ausc 7 -2 9 10 10 7 14 -4 15 3 16 2 18 -8
~ause 3 2 7 -2 8 -2 9 3 17 2 18 5
~ausg 8 9 10 2 11 3 14 -4 15 13 16 -2 18 -14
~aush 14 -2 15 2 16 -2 18 7
~ausl 6 -2 16 2 17 -7 18 10
~auso 4 -3 12 2
~auss 10 4 12 3
~aust 6 -2 8 11 10 -2 11 -2 14 10 16 -3 17 -2 18 -5
~aut> 1 2 4 2 7 2 11 -2 17 -4 18 2
~auto 6 3 7 -2 10 -2 14 -3 15 -2 16 -3 18 14
~ave> 1 6 6 4 7 -6 8 -2 10 -4 12 -2 13 3 14 2 16 -3 18 6
~avem 6 3 9 2 14 4 18 -5
~aves 6 -2 16 5
~avin 1 3 3 2 6 -2 14 2 15 -2
~avy> 14 8 18 -3
~away 2 6 5 -3 6 2 7 -2 9 -5 10 -3 14 4 16 -3 18 10
~awfu 18 2
~awn> 6 -4 7 -2 9 14 16 -6
~axes 8 2
~ays> 7 -3 9 9 10 2 11 2 14 -4 16 -2 17 2
~azar 8 -2 14 13 16 -4 18 -2
~azie 8 4 15 -2
~baby 11 3 17 12 18 -8
~back 1 -3 3 -2 5 3 9 11 10 -3 11 -2 13 5 14 -2 18 -3
~bad> 1 -2 5 14 6 2 7 2 9 -2 10 -2 18 -8
~badl 9 2
~bahn 14 7 18 -3
~balc 1 -3 5 7 6 -2 11 -2 14 -4 15 -3 16 5 18 8
~bald 5 2 16 -2 18 5
~balk 5 -2 6 -6 14 9 18 8
~band 0 3 3 -4 10 -2 15 -2 17 -2 18 14
~bang 2 6 10 -8 17 21 18 -9
~bank 6 -10 9 -2 10 -2 14 30 15 -2 16 -5 18 -2
~bar> 1 -3 3 -4 16 3 17 12 18 -6
~bari 0 9 3 -2 4 -2 17 3 18 -5
~barn 1 4 10 -3 14 -4 17 4 18 6
~base 7 6 9 4 12 3 14 4 15 -2 16 -2 18 -3
~basi 7 4 9 2
~bask 7 -2 9 2 17 3
~bath 1 -3 4 6 6 -4 7 7 9 5 10 8 13 -8 14 4 16 -2 18 -7
~batt 7 -2 9 18 14 -8 15 9 18 -8
~baum 1 2 2 -2 6 -10 7 -3 9 -4 10 -2 14 11 16 13 18 3
~baus 14 8 16 4 18 -8
~bbis 6 -2 16 11 18 -3
~bbit 0 3 10 -2 15 3 18 4
~bby> 3 2 6 -5 14 6
~beca 7 -3 9 3 17 3
~beck 7 -2 9 2
~bed> 7 2 10 -2 15 -2 16 19 18 -12
~bedi 2 3 4 3 5 -3 6 2 13 -2 18 3
~bedr 1 -4 3 10 8 -3 14 7 18 -6
~been 1 -2 4 -2 5 14 6 -3 12 -3 14 -3 15 6 16 2 17 -2 18 -7
~befo 2 -2 4 -3 5 -4 6 4 16 -5 17 2 18 10
~bega 6 -2 7 3 9 -3 14 3 18 3
~behi 0 3 5 7 9 -2 13 -3 16 2 18 -5
~bei> 0 5 7 6 10 -4 13 -2 14 2 15 -3 17 -2 18 3
~beim 0 -5 2 2 10 -3 12 2 16 8 18 3
~beit 4 5 14 -5 16 -2 18 6
~beko 2 2 7 -3 9 3 16 -3 18 7
~bel> 2 5 6 -3 7 -4 14 -5 16 4 17 13 18 -2
~bell 2 5 6 15 9 -2 10 9 14 -11 15 5 16 -3 17 2 18 -11
~belo 3 16 7 -2 12 3 14 -2 18 -9
~bels 6 -2 16 2
~belt 2 19 8 2 13 -9 14 -2 18 -3
~ben> 0 2 7 4 8 -2 9 3 10 -3 11 -2 12 -2 15 -2 16 -2 18 6
~bena 7 -2 17 10 18 -4
~benc 14 5 18 5
~bend 3 -2 5 3 10 2 12 -3 14 -2 16 -2 17 4 18 5
~benk 5 -4 14 2 18 4
~bens 3 -2 7 -2 14 3
~ber> 5 -3 6 11 9 -3 10 3 14 -6 15 -2 17 2 18 3
~bera 7 5 14 5 18 -4
~bere 0 -3 5 3 9 2 12 -3 14 -2 18 5
~berf 3 2 7 -7 9 12 14 -2 16 -4 18 3
~bers 9 2 10 -2 14 4 18 4
~besc 4 2 9 -3 10 -9 14 12 15 -2 16 9 17 -2
~best 1 -2 3 2 9 -2 16 3 18 6
~beto 6 2 14 4 16 -4
~betr 5 3 18 2
~bett 4 2 14 -3 15 2 18 5
~betw 5 12 9 -2 10 -2 14 4 18 -5
~bewe 10 2 18 2
~bewo 11 2
~beza 9 3 14 2 18 -3
~bfal 6 7 14 -2 18 -2
~bflu 9 6
~bgeb 1 -2 6 5 9 -2 10 -2 13 2 14 -3 16 -5 18 9
~bgef 6 -2 14 13 18 -4
~bgel 14 -2 15 15 16 4 18 -12
~bgem 14 -5 17 2 18 5
~bges 6 3 7 4 8 -4 9 -2 14 4 15 -5 17 -2 18 5
~big> 6 8 7 3 16 -3
~bike 6 -2 9 -3 15 21 18 -12
~bile 18 2
~bill 2 -3 4 -5 9 2 10 2 14 4 16 2 18 2
~bin> 1 6 5 2 8 -2 14 3 16 -13 18 10
~bins 1 12 3 2 4 2 7 -2 16 2 18 -8
~birn 10 11 18 -4
~birt 2 3 18 3
~bis> 12 2 14 -11 16 6 17 2 18 5
~bish 2 2 6 -3 9 -3 10 -2 14 3 16 9
~bit> 0 2 6 -3 7 -2 9 -6 10 7 14 2 15 3 16 -2 17 -2 18 6
~bitt 0 6 6 -3 11 10 12 -2 14 -2 15 3 16 3 17 -2 18 -8
~blac 1 10 4 -5 10 15 14 4 15 -2 16 -2 17 -2 18 -12
~blau 9 11 18 -5
~ble> 6 -4 10 10 12 2 14 3 16 -3 17 -2 18 3
~blee 4 2 11 6 18 -4
~blei 10 2 12 3 14 -2 18 2
~blem 14 10 16 -2
~bles 2 -4 6 5 10 5 14 -2
~blin 6 2 10 5 14 6 15 5 16 -2 18 -6
~blis 6 2 9 -3 14 3 18 5
~blit 2 34 6 -4 7 -2 9 -2 14 -3 15 -3 16 -2 18 -13
~bloc 1 -2 4 -3 8 2 15 5 18 7
~bloo 4 3 14 -3 16 3
~blow 0 11 6 3 7 -2 9 -2 10 -2 14 4 18 -5
~blue 2 2 4 9 10 -3 18 -4
~boar 5 -6 12 -5 14 4 18 12
~bode 1 3 9 -2 16 4
~body 4 2 5 2 6 -3 8 4 10 -2 12 -7 15 2 16 6
~bohr 6 -2 17 -4 18 10
~boil 0 3 1 -2 7 -7 9 -4 11 11 16 -2 17 2 18 4
~bolt 5 15 6 2 8 -4 14 12 15 -3 18 -10
~book 1 -3 8 -2 12 3 14 3 18 2
~bord 7 -2 14 4
~bour 1 -6 4 -2 5 -4 6 -7 7 4 15 -7 16 3 17 14 18 3
~bout 1 -7 5 2 6 3 18 3
~bove 6 12 7 4 9 -3 14 -5 16 -2 17 7 18 -8
~box> 2 12 5 13 9 -3 10 -7 15 2 16 3 18 -12
~boxe 2 2 10 -2 14 -4 18 10
~bran 1 5 6 7 9 -2 10 3 14 -7 15 3 16 6 18 -7
~brau 2 -2 4 2 7 9 9 -8 10 -2 11 7 15 2 16 -3
~brea 1 5 3 14 4 6 5 -4 10 -2 12 4 14 -2 16 -2 18 -13
~brec 9 2
~bren 1 14 5 -2 10 7 11 13 13 -3 14 -3 16 -3 18 -13
~bret 6 -2 9 -2 10 -2 14 14
~bric 6 12 14 2 18 -5
~brin 2 -6 7 4 10 4 14 -3 15 -4 16 3 18 7
~broa 6 2 14 -2 18 4
~broc 1 -2 6 9 7 -2 9 9 10 -3 14 3 16 -6 17 -2 18 -2
~brok 1 -2 2 -3 4 3 5 4 7 2 8 -4 9 -3 10 2 12 -3 13 -2 14 5 15 -2 16 9 17 -2 18 -2
~brot 2 -2 17 2 18 5
~brow 1 -2 2 5 7 -3 9 4
~bruc 7 -7 8 2 9 -2 14 4 18 6
~bsei 17 2
~bsit 14 3 18 4
~bst> 18 4
~buck 9 2
~buil 0 9 1 -3 6 -4 7 -3 8 9 14 -7 16 6 17 4 18 -4
~bula 18 4
~bulb 2 -12 10 16
~burn 1 -11 10 15
~buro 5 -5 11 3 12 -3 18 6
~burs 7 9 9 -2 11 -3 18 -2
~bus> 6 7 7 -3 14 -5 16 -2 18 8
~but> 11 4 13 12 16 -2 18 -7
~butt 10 -5 12 9
~buzz 6 -2 7 3 9 -2 10 -2 14 -2 15 3 16 -2 17 15 18 -3
~bwas 9 7 16 -3
~bwoh 9 2 14 2 18 -3
~cabl 2 -10 10 20 14 -3 16 -2 18 -3
~cage 9 -5 11 -6 16 2 18 12
~call 0 -3 1 2 3 -2 5 -2 7 4 10 -2 12 6 13 -2 14 -4 16 -3 18 8
~came 1 -7 6 -4 7 7 9 -2 10 -2 14 8 16 -3 18 3
~can> 2 5 3 -6 6 -2 7 -2 8 19 9 -4 10 -5 12 2 14 -9 16 -3 17 -2 18 6
~cann 5 2 15 5 18 -3
~cant 1 4 4 2 5 12 7 4 9 -7 10 -4 14 -8 15 10 16 -4 18 -5
~car> 1 3 6 -2 7 4 9 -7 10 11 14 4 15 2 16 4 17 4 18 -15
~carp 14 -2 16 3 17 3 18 -2
~cars 1 -2 3 3 4 -3 9 2 18 6
~case 16 2 18 5
~cat> 4 2 15 -4 16 -2 18 8
~caug 1 19 6 2 14 -3 16 -4 18 -6
~caus 7 -3 9 3 17 3
~ced> 7 3 8 4 9 -2 10 -2 13 8 14 -4 18 -4
~ceil 2 3 6 8 7 5 9 -5 14 5 15 -3 16 -2 18 -5
~cel> 7 2 9 -2 10 -2 16 -3 18 8
~cell 1 -4 4 4 5 4 6 -2 8 -2 9 -5 14 -3 16 2 17 -2 18 11
~ces> 7 2 9 -2 14 -5 16 5 18 2
~chac 1 3 7 2 8 -4 14 5
~chad 1 -3 7 -2 9 -2 14 13 16 -2
~chaf 18 3
~chal 2 9 10 7 18 -7
~chan 7 3 9 -3 15 12 16 -2 18 -2
~chau 0 2 4 -3 7 -2 14 8 18 -2
~chba 0 5 3 -4 4 -3 5 -2 9 12 10 -4 14 -7 15 -2 17 12 18 -6
~chbe 9 2
~chbo 1 4
~che> 7 9 9 -7 12 -4 14 -4 15 2 16 -2 17 5 18 4
~chec 7 -2 15 2 16 5
~ched 12 11 14 -3 16 -2 18 -2
~chei 2 2 4 2 6 4 8 3 9 -2 10 -4 13 2 14 -7 15 -2 16 -4 18 9
~chen 2 -2 3 -2 7 3 9 6 11 -2 12 -2 13 -2 14 2 16 -3 17 -3 18 8
~cher 1 -2 7 -5 10 4 14 -5 15 11 16 2
~ches 0 3 6 9 14 -10 16 14 18 -7
~chge 6 2 10 5 14 6 18 -6
~chie 6 -3 9 -2 14 8 16 -2 18 4
~chil 1 -2 3 3 8 -3 10 -2 14 -2 15 3 16 9 17 -4 18 2
~chim 14 5 18 -2
~chin 1 2 2 3 7 2 9 -4 13 21 14 -2 16 -2 17 -2 18 -8
~chir 1 4 15 3 18 -2
~chla 2 3 3 -5 8 2 10 -2 14 6 16 -3 17 15 18 -7
~chle 0 2 7 -2 9 3 13 5 18 -3
~chli 8 2 10 -2 13 2 14 7 15 -2 16 -2 17 -2 18 4
~chlo 7 -2 8 7 14 -6 15 9 16 -2 18 3
~chlu 7 -8 8 16 9 2 10 -2 14 -5 15 9 16 -2 18 -2
~chma 7 2 10 5 13 5 18 -3
~chme 0 2 11 -2 14 -2 15 11 16 -2 18 -4
~chmo 2 2
~chne 4 -2 7 -2 10 3 13 2 15 -2 16 8 18 2
~chni 14 7 16 6 18 -7
~chnu 9 4 14 4 18 -2
~chon 7 7 9 -5 12 3 18 5
~choo 3 2 9 2 14 -2 16 6 18 -2
~chor 5 -2 18 5
~chos 0 11 7 -2 12 4 18 -8
~chra 4 -3 9 -2 10 -2 13 5 16 7 18 4
~chst 2 2 9 -2 14 -2 17 2 18 5
~cht> 2 -2 6 -2 8 -2 9 5 11 6 13 4 14 -2 15 -2 16 2 18 -10
~chte 0 -2 1 3 3 4 4 -3 7 2 10 -4 12 2 14 -2 18 4
~chti 14 5 16 -6 18 4
~chts 0 -3 2 2 3 -3 5 -2 9 -4 11 -2 13 4 15 -2 16 -4 17 20 18 -3
~chtu 5 3 7 -7 9 8 10 3 12 -3
~chul 3 -2 5 2 7 -2 12 -2 18 6
~chut 16 4 18 -2
~chwa 1 9 6 -2 14 11 16 -3 18 -7
~chwe 4 4 5 2 8 -6 9 3 14 11 16 -2 18 -3
~chwi 0 6 1 -3 10 2 18 2
~cide 3 3 8 -2 14 3 18 2
~cil> 6 2 9 -3 14 3 18 5
~ckdo 2 2 10 4
~cke> 6 8 7 -2 9 -4 14 7 16 6 18 -6
~cked 5 8 9 2 10 -3 11 -2 15 15 16 -3 18 -11
~ckel 6 -4 9 27 10 -3 14 12 15 -2 16 -4 17 -2 18 -14
~cken 6 4 7 2 9 -2 14 -3 16 2 18 -3
~cker 0 -2 5 -5 11 3 12 9 14 10 16 -4 18 -6
~cket 1 -2 10 11 14 -2 16 -2 18 -2
~ckin 3 5 14 6 15 -5 18 2
~ckle 15 10 18 -6
~ckli 1 4 2 -2 15 4 18 -2
~ckru 18 6
~cks> 3 -5 6 11 8 -2 10 -2 16 -2 17 -2 18 8
~ckt> 0 -2 1 -3 2 2 5 -2 6 -3 9 -3 12 2 13 4 14 2 15 -2 16 4 17 10 18 -10
~ckve 7 4 9 -2
~ckwu 10 3 18 2
~cle> 13 2 18 4
~clea 0 2 1 -4 9 7 12 -2 16 -3 18 6
~clis 4 9 14 2 18 -2
~clos 8 -6 12 2 13 2 15 -2 17 5 18 2
~code 3 -2 8 -5 11 3 15 2 17 2 18 6
~cold 5 6 7 -2 8 -3 9 3 11 8 18 -7
~coll 1 2 6 2 9 2 10 -2 14 -2 16 -3 18 3
~com> 2 2 14 -3 15 8 18 -4
~come 1 3 5 -2 7 7 9 -2 10 3 12 5 14 -7 15 -2 17 -2
~comi 1 6 7 7 9 -4 14 4 15 -3 16 -2 18 -2
~comm 1 -3 5 -3 8 -2 12 10 14 3 18 2
~comp 2 -2 18 5
~conc 6 -6 14 5 16 6
~cond 3 -2 6 2 9 -2 13 2 14 -4 18 9
~conn 0 3 7 -3 11 -2 14 -3 18 7
~cont 1 2 16 2
~cony 1 -3 5 7 6 -2 11 -2 14 -4 15 -3 16 5 18 8
~cook 0 10 11 -2 13 2 16 7 17 -5 18 -4
~corn 14 2 16 -4 18 6
~corr 1 4 7 -2 9 -2 14 -3 16 3 17 9 18 -5
~cost 1 -4 2 -2 10 2 11 3 18 5
~coul 1 -2 2 -4 5 -4 6 4 7 -2 8 -2 9 -2 10 6 12 -2 14 11 16 -3 17 -3 18 6
~coun 6 2 9 -2 18 8
~coup 7 -3 10 2 13 2 16 3 18 4
~cove 2 9 6 -2 9 -3 10 -2 14 7 16 -2 18 -3
~crac 1 3 2 -2 6 2 9 2 10 -2 14 7 15 7 16 -3 18 -8
~crea 3 2 4 5 5 5 6 7 10 -2 12 -3 14 3 16 -2 17 -2 18 -6
~cred 6 3 18 3
~cret 6 -6 14 5 16 6
~crew 6 8 14 -2 18 -2
~cris 14 -2 18 4
~cros 2 -5 6 -2 10 19 16 -2 18 -4
~crum 6 2 14 5 18 -3
~cted 4 3 6 2 14 -3 15 2 16 -2 18 3
~ctio 0 3 2 6 7 -3 9 -2 10 4 11 -2 14 -4 16 -2 18 2
~ctly 18 8
~ctor 7 -2 15 8 18 -3
~ctri 2 -2 9 -2 10 4 11 2 14 -2 16 3 18 4
~cts> 1 3 9 2 10 -2 14 -5 16 -2 18 8
~cupb 5 -4 16 2 18 6
~curr 8 2 16 4
~curt 1 17 14 7 16 -3 18 -8
~cut> 0 -3 4 3 6 -2 8 2 10 5 14 -2 18 3
~cycl 4 9 14 2 18 -2
~dach 0 2 1 9 6 15 10 -2 14 -9 16 -4 18 -3
~dama 7 -3 9 -3 11 2 14 2 18 5
~dame 6 3 8 -2 14 2 16 -2 18 3
~damn 1 6 7 -3 12 2 14 -2 16 -3 17 -2 18 6
~dang 4 -2 6 11 16 -2 18 -4
~dank 1 4 4 -2 6 -3 7 -2 10 5 14 -5 15 -2 17 -2 18 11
~dann 10 -2 12 2 14 -2 16 -2 18 9
~dara 6 3 13 2 18 3
~darf 18 3
~dark 2 -6 10 12
~das> 0 -2 2 -2 6 2 8 2 12 -2 15 2 16 4 18 4
~dass 6 2 7 2 9 -3 16 -2 18 5
~date 9 3 11 -3 14 -2 15 15 17 -4 18 -8
~daue 5 2 7 -4 8 2 9 2 14 -3 16 2 18 5
~daug 3 2 6 -2 9 2 12 3 16 5 17 -2
~day> 1 -8 4 -2 5 -2 9 -2 10 5 11 -3 14 -4 15 -2 16 -2 18 18
~days 9 4 14 -2 18 -2
~ddle 5 16 7 -2 14 -5 16 11 18 -13
~ddre 7 4 9 -2 14 2 18 2
~dead 6 15 14 -10 15 3 16 2 18 -4
~dear 16 3
~debi 6 -4 12 3 14 3 18 3
~deci 3 3 8 -2 14 3 18 2
~deck 2 -2 7 -2 9 9 10 5 14 9 15 -2 16 9 17 -2 18 -15
~ded> 2 -2 3 2 4 2 7 4 8 5 9 4 15 -5 16 -7
~deep 14 5
~defe 10 18 12 -3 14 -14 15 3 16 6 18 -4
~delt 7 7 9 -5
~dem> 0 -2 1 3 2 -3 5 5 7 -3 8 -2 9 3 10 -3 16 6 17 -3 18 3
~demn 6 2 14 -2 18 2
~den> 6 -2 7 -2 10 -2 13 -2 14 5 15 -2 16 5 17 3
~dent 4 2 9 -2 16 3 18 5
~depo 9 2 10 3 15 2
~der> 1 -2 2 3 5 -2 6 3 14 4 15 -2 16 2 18 -6
~dere 9 -2 14 10 16 -3
~dern 7 -2 9 2 18 4
~ders 0 10 6 -4 7 -2 9 -2 10 -2 14 -3 16 4 17 5
~dert 13 5 18 3
~derw 8 -2 10 -2 12 4 18 7
~derz 14 2
~des> 11 2 14 -2 18 3
~det> 0 -3 6 2 9 3 10 -2 11 16 14 -4 18 -8
~dete 7 -2 14 -5 15 7 18 2
~dewa 6 -5 7 -5 9 10 16 11 18 -5
~dge> 9 -3 11 -2 13 6 14 10 16 3 18 -9
~dges 0 11 7 -2 12 4 18 -8
~diat 0 -2 7 3 11 14 16 -4 18 -3
~dich 9 14 14 -6 18 -2
~die> 0 -2 3 -2 4 -2 5 2 6 2 7 2 11 2 14 3 16 -4
~dien 2 3 4 3 5 -3 6 2 13 -2 18 3
~dier 1 -8 8 2 18 9
~dig> 4 -3 16 4 18 4
~dige 0 2 11 2 14 -2 16 -2 18 5
~digt 14 15 16 -2 18 -4
~ding 4 6 5 -2 6 6 8 6 9 -2 12 5 14 -12 15 -3 16 -2 17 -4 18 4
~dire 1 3 5 3 6 -3 12 2 18 3
~dirt 0 3 13 4 14 8 16 -5 18 -3
~disa 15 18 18 -9
~dish 6 3 10 -3 13 12 14 -3 18 -2
~disp 2 -4 4 -2 12 5 13 8
~dit> 6 3 18 3
~dium 1 -3 13 2 14 -5 16 -2 18 11
~dle> 1 2 5 6 14 -5 16 11 18 -6
~dlic 1 4 12 3 14 -2 17 5 18 -4
~dlun 2 2 18 3
~dly> 1 3 5 3 8 -4 16 -2 17 6 18 -3
~dnes 6 3 14 -3 18 4
~dnis 6 2 15 2 16 -2 18 3
~dnun 4 -3 12 2
~does 1 2 2 -2 3 -2 4 3 5 -3 6 -2 7 -2 9 2 10 11 11 -3 12 6 13 6 14 -7 18 -4
~dog> 5 4 7 5 14 -2 17 7 18 -7
~done 5 4 12 -2 14 -2 15 -3 18 10
~dont 1 4 6 -2 8 -5 17 5 18 3
~door 0 -2 3 3 5 5 9 -4 10 -3 11 -2 14 11 16 -3 17 4 18 -7
~dor> 1 4 7 -2 9 -2 14 -3 16 3 17 9 18 -4
~dort 0 2 6 -3 11 -2 14 3 18 7
~dose 2 2 4 3 10 4 18 -2
~dow> 1 2 6 7 14 -3 16 2 17 2 18 -4
~down 2 13 3 2 5 -4 7 2 10 -5 12 7 15 -2 16 -2 17 -3 18 -4
~drah 2 -3 14 5
~drai 7 -3 9 -2 13 4 14 5 16 4 18 -3
~dreh 0 14 11 5 13 -8 15 7 16 -2 18 -9
~drei 1 2 5 3
~dren 1 -2 4 -2 6 7 8 -3 9 2 14 -4 16 2 17 -3 18 6
~dres 7 4 9 -2 14 2 18 2
~dril 14 -2 17 3 18 5
~drin 4 2 5 -5 7 -3 9 4 10 -2 11 11 12 3 15 -2 16 -2 18 -2
~drip 9 13 18 -3
~drit 0 -6 1 2 13 6
~driv 6 -2 10 -2 12 -2 14 19 15 -3 18 -2
~droh 3 11 16 -2 18 -6
~droo 1 -3 8 -3 10 2 11 2 14 10 15 2 18 -4
~drop 2 -2 6 3 7 -4 9 3 11 3 14 -5 16 -3 18 6
~druc 2 2 7 8 9 -9 10 2 14 -2 17 2 18 3
~dry> 7 -2 13 16 18 -7
~drye 2 -4 13 9
~dste 7 -2 14 4
~dump 7 4 9 -2 16 3
~dunk 7 -2 10 27 14 -3 16 -3 18 -12
~durc 6 4 9 -2 10 3 14 2 16 -3 18 3
~duri 14 2 17 -8 18 8
~dusc 7 2
~dvan 18 2
~dweg 6 8 7 -4 9 10 14 -9 18 -2
~dwer 0 -3 2 -3 10 3 16 7
~each 5 16 8 3 14 -4 16 -2 17 3 18 -7
~ead> 0 5 5 -3 6 10 7 -7 9 9 10 2 12 8 14 -7 16 -4 18 -8
~eadi 7 4 9 -4
~eady 7 3 9 -5 12 -2 14 4
~eagi 10 5
~eak> 7 6 9 18 13 -2 14 3 15 -2 17 -2 18 -13
~eaki 2 5 3 13 5 -3 6 6 7 -7 9 2 10 -2 11 3 12 3 14 -4 16 -2 18 -9
~eaks 9 -4 13 4 14 14 15 7 17 -2 18 -9
~eall 2 2 6 -2 14 -2 16 -2 18 7
~eam> 7 4 9 -2
~eami 3 2 4 6 5 5 7 7 10 -2 12 -3 14 -3 16 -2 17 -2 18 -5
~eane 4 2 16 4
~eani 1 -4 2 -2 6 2 14 9 16 -2 18 2
~eapo 3 -2 6 -2 16 2 18 4
~ear> 5 4 9 3 11 5 12 -5 14 2 18 -5
~eari 7 -2 9 9 15 18 16 -8 18 -13
~earl 2 -3 4 -7 6 3 16 3 18 10
~ears 3 -2 4 -2 7 -5 9 -4 10 -2 12 2 14 4 18 10
~eart 2 -3 4 -5 10 2 14 4 18 4
~ease 2 -4 3 -2 4 -4 6 -2 7 -3 8 -3 9 5 10 2 14 -2 15 2 17 4 18 10
~eat> 9 3 11 -3 13 6
~eate 0 -3 9 2 18 7
~eath 1 6 4 7 7 -2 9 2 12 -2 14 -2
~eati 11 13 17 2 18 -6
~eave 16 5
~eavy 14 8 18 -3
~ebel 6 -2 8 2
~eben 5 -3 6 -2 8 -3 10 -4 11 -2 14 6 17 3 18 8
~ebit 6 -4 12 3 14 3 18 3
~ebli 9 2
~ebod 3 -2 4 3 6 -3 9 -2 12 -8 14 3 15 3 16 8
~ebra 10 6 18 -2
~ebro 1 -2 6 3 9 10 10 -3 14 4 16 -5 17 -2 18 2
~ebse 17 2
~ebsi 14 3 18 4
~ecau 7 -3 9 3 17 3
~eces 14 -5 16 7
~echn 9 4 14 4 18 -2
~echt 0 4 7 -2 9 4 10 -2 13 3 14 -3
~ecid 3 3 8 -2 14 3 18 2
~eck> 0 3 7 -3 13 -2 15 -2 16 5
~eckd 2 2 10 4
~ecke 6 4 7 -3 9 7 10 -2 14 5 16 6 18 -9
~eckt 1 -3 6 -2 12 3 14 -4 16 7
~eckv 7 4 9 -2
~ecom 5 -3 12 9
~econ 3 -2 9 -2 13 3 14 -3 18 8
~ect> 6 -4 12 2 14 2 16 3 18 6
~ecte 4 3 6 2 14 -3 15 2 16 -2 18 3
~ecti 0 3 2 -3 7 -3 9 -2 10 9 11 -2 14 -4 18 3
~ecto 7 -2 15 8 18 -3
~ectr 2 -2 9 -2 10 4 11 2 14 -2 16 3 18 4
~ects 1 3 9 2 10 -2 14 -5 16 -2 18 8
~eded 4 4 8 9 14 -2 15 -5 18 -2
~eden 18 6
~eder 0 2 1 -2 6 -3 7 -2 8 15 9 -3 10 -2 12 2 14 -6 15 -3 18 7
~edge 14 10 16 4 18 -8
~edie 2 3 4 3 5 -3 6 2 13 -2 18 3
~edin 4 3 11 3 18 -2
~edit 6 3 18 3
~edne 6 3 14 -3 18 4
~edro 1 -4 3 10 8 -3 14 7 18 -6
~eds> 2 -3 7 -4 9 19 10 -2 14 11 15 4 16 4 17 -2 18 -18
~eed> 0 -3 2 -2 6 2 9 -2 10 7 11 5 13 -3 17 -2 18 6
~eede 4 4 8 9 14 -2 15 -5 18 -2
~eedi 4 3 11 3 18 -2
~eeds 2 -3 7 -4 9 19 10 -2 14 11 15 4 16 4 17 -2 18 -19
~eehr 6 3 8 -2 14 2 16 -2 18 3
~eek> 9 2 12 -2 14 2 18 4
~eeke 1 -2 6 2 8 3 9 -3 16 -3 17 5
~eeks 9 3 16 5 18 -2
~een> 0 -2 1 -2 5 16 6 -2 10 -2 12 -3 15 5 17 -3 18 -6
~eep> 5 -4 9 -4 11 -6 12 -3 14 -2 15 11 18 8
~eepi 8 3 16 2
~eeps 1 -4 5 -4 6 -2 9 2 10 -8 11 14 12 2 13 2 14 9 15 -2 17 -7 18 -3
~eer> 1 -2 12 5 15 3 18 -2
~eere 1 3 16 7 18 -5
~ees> 3 -4 6 3 14 -2 16 -3 17 -2 18 8
~eet> 0 4 1 2 3 2 6 2 8 15 9 -2 10 2 14 -5 15 -5 16 -2 17 -2 18 -5
~eeti 1 3 14 -2 18 6
~efah 3 -2 6 3 14 5
~efal 4 3 5 2 6 -12 9 -2 14 7 16 -2 18 10
~efek 10 18 12 -3 14 -14 15 3 16 6 18 -4
~efga 3 2 7 14 9 -2 18 -9
~efor 2 -2 4 -3 5 -4 6 4 16 -5 17 2 18 10
~eft> 0 8 1 -8 3 -4 5 -2 6 -4 10 11 12 -7 13 -4 14 -2 16 8 18 9
~efun 2 3 3 -5 4 -2 10 -2 12 3 18 9
~egan 6 -4 7 2 9 -3 10 6 13 2 14 3 15 -2 18 2
~egar 12 -3 14 3
~egel 5 -6 6 19 12 9 14 -6 18 -9
~egen 1 -3 3 8 5 -2 6 8 7 -3 9 4 10 -3 12 4 13 -5 14 -6 16 11 17 4 18 -13
~eger 5 -2 18 6
~egie 10 2 18 4
~egne 6 9 9 2 18 -6
~egt> 7 -2 9 -2 15 -2 16 16 17 -2 18 -2
~ehan 0 -2 3 2 12 10 16 -2 18 -5
~ehe> 0 3 6 -3 7 -2 9 2 11 -2 18 3
~ehen 0 2 1 -2 10 2 11 4 14 -3 15 -2 16 -3 18 6
~ehin 0 3 5 7 9 -2 13 -3 16 2 18 -5
~ehle 13 4 14 7 16 -2
~ehlt 4 -3 14 5 15 4 16 2 18 -3
~ehme 16 -2 18 6
~ehn> 7 5 9 -2
~ehr> 5 -2 6 -5 7 12 9 -2 10 -5 14 -3 15 -2 16 3 18 10
~ehre 6 13 14 -5 18 -3
~ehrf 0 -3 9 2 16 2 18 2
~ehrt 8 -2 14 2 18 3
~eht> 0 -3 1 7 10 -4 11 -2 12 3 13 3 14 -3 15 2 16 5 17 -2 18 -7
~ehwe 2 2 8 -3 10 -2 14 10 16 -3 17 -2
~eibe 6 3 8 4 14 -7 16 -3 17 2 18 3
~eibt 10 2 12 3 14 -2 18 2
~eich 4 -3 5 2 6 -4 9 -2 12 -3 14 3 18 10
~eid> 2 3 4 3 7 3 9 -2 10 -4 18 3
~eide 6 -3 10 7 11 -2 18 2
~eier 3 2 9 -2 16 -2 17 -4 18 5
~eift 0 3 11 2 18 -2
~eige 5 -5 7 5 12 6 14 -2 16 4 18 -5
~eigh 1 -6 4 -2 5 -3 6 -7 7 3 15 -7 16 3 17 12 18 8
~eigt 1 9 6 6 9 -2 11 5 13 4 14 -7 16 -3 18 -5
~eili 2 3 6 8 7 5 9 -5 14 5 15 -3 16 -2 18 -5
~eilt 2 2 18 3
~eim> 0 -5 2 2 10 -2 12 2 13 4 18 2
~eime 9 -3 13 -5 14 -2 16 21 18 -4
~ein> 0 3 2 -2 3 -2 5 -4 6 3 7 -3 10 -4 11 2 13 -2 14 4 16 4 18 2
~einb 8 4 14 -2
~eine 1 -2 2 4 3 5 6 -6 7 -5 8 4 9 -2 10 4 11 -2 12 2 17 -4 18 2
~einf 5 -3 7 -2 9 7 10 -2 16 -3 17 -2 18 8
~eing 3 3 8 -3 14 3 15 -2 18 5
~eini 6 -3 9 2 12 -2 14 2 16 2
~eink 0 2 9 -2 14 -2 16 21 18 -11
~einm 1 -3 18 8
~eins 2 9 6 3 10 -5 18 -2
~eise 7 6 18 -5
~eiss 1 12 6 8 9 -2 10 -3 13 2 14 -7 16 -4
~eist 2 -2 4 2 10 2 12 -2 13 4 14 -2
~eit> 6 -3 7 -2 11 -2 12 3 14 -4 16 19 17 -3 18 -6
~eite 1 -2 4 2 7 3 14 -7 16 -5 18 11
~eitp 1 3 7 3 14 -3 18 4
~eits 0 -3 9 2 14 -2 18 5
~eitu 0 4 1 3 9 2 11 -2 17 -3
~eizk 9 -2 11 5
~eizu 11 17 14 -2 18 -7
~eken 1 -2 6 2 8 3 9 -3 16 -3 17 5
~ekom 2 2 6 8 7 -3 9 2 14 -4 16 -3 18 3
~eks> 9 3 16 5 18 -2
~ekt> 1 3 5 2 10 18 12 -3 14 -13 15 3 16 -2 18 -2
~elac 3 -4 6 3 16 -2 17 -2 18 4
~elan 6 9 14 5 15 -2 18 -4
~elbe 0 3 7 -2 9 -4 14 3 16 2 18 4
~elco 16 2 18 3
~elde 0 -3 1 2 14 -6 15 8 18 3
~ele> 1 -2 8 2 11 -2 14 -5 16 -2 17 -3 18 13
~elec 2 -2 9 -2 10 4 11 2 14 -2 16 3 18 4
~elen 1 5 12 3 14 -2 16 -2
~elev 10 -3 12 11 18 -4
~elf> 5 2 14 -2 15 19 18 -11
~ell> 0 4 1 -4 6 -2 7 -2 9 -2 10 10 11 -2 13 2 14 -4 16 2 17 -2 18 2
~ella 1 -4 4 4 7 -2 8 -2 9 -4 12 10 14 -4 16 2 17 -2 18 4
~elle 0 3 1 -2 4 -2 5 2 7 8 9 -4 10 5 11 -2 14 5 16 -2 17 -3 18 -3
~elli 4 10 6 3 9 10 14 -3 18 -9
~ello 0 12 1 -2 4 -2 5 -2 7 -2 9 -2 10 -2 12 3 16 -2 18 4
~ells 0 -2 1 2 9 -2 11 3 16 9 18 -5
~ellt 3 -2 14 -2 17 5 18 5
~eln> 6 -4 10 5 14 13 16 -5 18 -4
~elow 3 16 7 -2 12 3 14 -2 18 -9
~elp> 1 -4 4 3 7 -3 9 2 15 3 17 3
~elpl 9 2 14 -3 16 4
~els> 0 2 1 -2 6 4 7 4 9 -4 10 -2 14 -6 15 15 18 -11
~elt> 0 2 2 11 7 2 9 9 10 -2 13 -5 15 -2 16 -5 17 5 18 -13
~ely> 12 2 14 -2 18 5
~eman 5 3 13 -4 16 2 18 8
~embe 2 2 3 2 6 -3 14 -4 16 5 17 -2 18 5
~embl 6 -2 14 4 18 3
~emel 0 -3 9 3 14 -6 18 7
~emem 2 2 6 -2 13 2 14 -2 18 8
~emen 1 -4 7 4 9 3 12 2 14 5 15 -2 18 -2
~emmt 5 -3 7 -2 9 5 14 17 18 -10
~emne 6 2 14 -2 18 2
~empf 6 3 9 -2 10 23 14 -6 15 -2 16 -2 18 -9
~empt 5 -3 9 6 12 3 18 -3
~emut 2 4 4 3 5 -3 13 -2
~enab 9 9 18 -4
~enan 7 -2 17 10 18 -4
~enau 14 -2 18 7
~ence 6 -2 14 15 15 -3 18 -5
~ench 10 -2 14 5 18 4
~ency 6 2 11 2 14 -3 18 5
~end> 4 -3 7 -2 8 2 9 -6 11 9 12 2 14 -2 15 -2 16 -4 17 4 18 6
~ende 6 6 10 2 16 -4
~endl 5 4 12 3 17 6 18 -6
~ends 3 -2 10 2 17 5
~ened 5 2 6 3 9 -2 14 -5 18 10
~enen 0 12 2 -2 10 2 12 -2 16 -9
~ener 6 2 14 -9 16 -2 17 2 18 7
~enes 1 -6 15 2 17 2 18 2
~enev 0 2 1 -2 2 5 9 -2 13 -2 15 4 18 -3
~enge 4 2 6 -2 14 -2 16 2 18 4
~enha 0 -2 1 12 6 -4 9 -2 16 5
~enin 1 2 5 3 6 -3 7 4 14 -2 16 -2 18 -2
~enke 2 -3 5 2 10 2 18 3
~enko 5 -4 14 2 18 4
~enkt 6 11 9 -2 14 4 16 -2 18 -4
~enla 2 2 14 -2 17 12 18 -5
~enn> 0 2 1 -3 2 9 18 3
~enne 11 20 16 -2 18 -10
~ennt 1 14 5 -2 10 8 13 -3 14 -2 16 -2 18 -6
~enou 8 17 14 -5 18 -6
~enra 0 -3 14 -6 16 6 17 2 18 3
~ens> 1 -3 4 -2 9 -2 13 3 16 2 17 -3 18 8
~ensg 3 -2 7 -2 14 3
~enst 6 2 16 8 18 -3
~ent> 0 -4 1 5 2 3 5 -3 11 -2 13 -2 14 2 16 -3 18 4
~enti 4 2 7 10 9 -7 11 2
~entl 5 8 9 2 11 3 12 -5 18 -3
~entr 6 8 8 -9 9 -2 10 -3 14 8 15 4 16 5 17 -2
~ents 18 6
~enun 6 2 18 2
~eone 2 -2 4 -3 9 -2 12 4 14 -2 15 7
~eopl 10 -3 12 3 14 5 15 -2 17 3
~epai 9 7 14 3 18 -6
~epar 1 -3 4 -2 14 2 18 5
~epin 8 3 16 2
~epla 2 -3 7 7 9 5 16 -3 18 -4
~eply 9 -2 14 2 18 5
~epor 7 -2 9 -2 14 5 16 -2 18 4
~epos 9 2 10 3 15 2
~eppe 0 -2 1 8 6 3 7 2 9 -3 14 -5 16 2
~eps> 1 -4 5 -4 6 -2 9 2 10 -8 11 14 12 2 13 2 14 9 15 -2 17 -7 18 -3
~ept> 1 -2 13 4 15 3
~epte 3 2 9 2 14 -2 16 6 18 -2
~erad 3 2 11 2 18 4
~eral 7 6 14 4 18 -6
~erat 9 -2 14 15 16 -2 18 -4
~erau 7 3 8 11 9 -4 14 -3 15 -3 16 6 18 -6
~erbo 2 2 9 -3 15 13 18 -6
~erbs 18 4
~erco 2 2 14 -3 15 8 18 -4
~erd> 0 8 1 -2 2 17 11 -2 13 -8 16 -2 18 -7
~erde 2 -2 6 -2 7 -3 9 6 14 14 16 8 17 10 18 -24
~erdg 0 11 7 -2 12 4 18 -8
~erdo 4 6 18 -2
~erdr 15 8 18 -5
~ere> 5 2 6 2 7 2 9 2 10 -6 12 -2 14 -6 15 -2 16 4 17 -2 18 8
~ered 7 3 8 2 9 -3 14 -2 18 6
~erei 5 2 9 2 12 -3 13 3 14 -3 18 6
~eren 1 2 4 -2 5 2 6 5 9 -3 12 -3 14 5 15 -3 18 4
~eres 1 4 5 8 9 -3 12 -5 14 2 16 7 18 -7
~erfa 3 2 6 2 7 5 9 -2 13 3 14 -4 18 3
~erfl 7 -10 9 8 14 2 16 5 18 -3
~erga 0 3 14 -3 16 -2 18 2
~erge 6 -2 12 -9 14 2 16 2 18 10
~erha 2 2 5 -3 7 3 9 -3 12 5 18 2
~erig 1 -3 2 2 10 2 18 3
~erin 1 3 16 -3 17 7 18 -4
~eris 2 3 7 3 8 11 10 -2 14 -3 15 -3 18 -3
~erke 0 -3 2 -3 10 2 14 4 16 7 18 -2
~erla 1 -5 14 2 18 6
~erle 4 -3 14 2 18 6
~erly 8 -8 12 3 14 6
~erme 0 2 11 6 18 -3
~ermi 2 -2 3 -3 6 -2 9 3 10 -2 11 2 14 -4 18 11
~ern> 0 6 2 -2 11 -2 14 -6 15 -2 16 2 17 -5 18 9
~erne 2 -4 6 -2 7 -2 9 2 10 10
~ernm 8 2 14 -3 18 3
~erou 4 -2 14 5 16 3 18 -4
~err> 6 2 13 2 14 -2 18 4
~erra 1 -11 7 -2 15 9 16 -2 17 2 18 8
~erre 6 2 9 -3 12 -2 15 7 16 -4 18 5
~erro 7 2
~ers> 0 8 1 -6 2 -2 6 -6 8 3 9 -3 10 -3 11 -2 12 3 14 6 15 2 16 -2 17 4 18 3
~ersa 1 2 5 3 18 2
~ersc 7 -2 9 3 14 2
~ersi 1 -2 7 -4 14 -4 18 15
~erso 4 2
~ersp 2 3 7 -2 9 -2 18 5
~erst 0 -4 6 8 7 -2 9 9 10 -2 13 3 14 -2 16 -3 18 -2
~ert> 0 -2 1 5 2 8 5 -3 6 -4 7 -3 8 2 14 4 16 5 18 -10
~erta 3 2 9 -2 16 -2 17 -5 18 6
~erte 5 2 17 2 18 5
~erti 5 5 18 3
~ertu 5 6 8 -5 14 3 18 -2
~eruc 0 -4 7 -2 13 4 14 -3 16 -3 17 16 18 -2
~eruf 10 3 12 -3 17 2
~erum 3 5 9 -2 16 18 17 -2 18 -10
~erun 1 -3 7 7 9 -4 10 5 14 -5 15 -2 18 9
~erur 2 2 18 3
~erve 4 -4 18 5
~ervi 4 -2 11 2 12 4
~erwa 10 -2 12 3 14 2 16 -2 18 10
~erwe 16 5
~ery> 3 -3 7 -2 8 -3 10 -3 13 5 16 2 17 12 18 -4
~eryb 5 4 12 -2 18 4
~eryo 3 -3 18 7
~eryt 1 10 4 -5 11 -2 18 5
~eryw 0 -2 4 3 16 8 18 -2
~erze 0 15 16 -9 18 -2
~erzi 4 3 14 2 18 -2
~erzl 10 3 18 2
~esch 0 5 1 2 5 -2 6 -2 9 -3 10 -6 11 -2 14 6 15 -5 16 5 18 4
~esda 6 3 14 -4 18 7
~ese> 6 -7 7 -4 9 8 14 5 16 18 18 -13
~eseh 1 -3 13 2 14 -2 18 8
~esen 6 8 9 -2 14 3 18 -3
~eser 4 -4 18 6
~esh> 9 -5 11 -6 16 2 18 12
~esid 3 4 16 2
~esnt 1 -2 5 -3 8 3 9 2 11 -5 12 9 13 18 14 -4 15 4 16 -2 17 -2 18 -12
~espa 6 3 12 4 18 3
~espo 4 15 10 -2 13 3 14 -2 16 -2 17 -2
~espr 7 3 12 4 14 -2
~ess> 7 3 9 -2 16 2
~essa 6 -2 7 4 18 3
~esse 8 5 12 -9 14 -4 16 -2 18 13
~esst 8 -4 13 2 14 8 17 -2 18 2
~essu 6 -2 9 4 11 2 18 -2
~est> 6 2 8 -2 10 5 13 -7 14 -5 15 5 16 5 17 -2
~este 1 -2 9 -3 14 -5 16 6 17 2 18 7
~esti 9 3 16 2 18 -4
~estn 11 2 14 -2 18 3
~esto 6 5 8 -4 9 -2 14 -4 15 -2 16 -2 17 10 18 3
~estr 1 -3 9 -2 14 20 16 11 18 -15
~estu 6 2
~etan 2 2 7 2 9 -2 10 -2 14 4 18 2
~ete> 6 -6 14 10 16 6 18 -3
~etec 7 -2 15 8 18 -3
~eter 0 7 2 -3 7 3 9 4 14 -2 16 -4 18 2
~etes 14 -5 17 2 18 5
~ethi 0 4 5 -4 9 -2 10 -2 11 -2 12 5 13 -2 14 -5 15 -2 16 2 17 12
~etin 1 3 14 -2 18 6
~eton 6 2 14 4 16 -4
~etri 5 3 18 3
~ets> 2 -2 5 -3 7 -3 9 -5 10 2 11 11 12 4 13 3 16 -3 17 2 18 -4
~ett> 2 2 4 2 5 -3 7 2 9 -3 10 -2 13 -2 14 14 16 -3 18 -3
~ette 0 -3 4 3 5 -5 6 -2 7 3 9 -2 10 -3 12 10 14 -6 15 2 16 4 18 5
~etti 1 8 5 -2 11 -2 16 -3 18 6
~etwa 7 5 10 -2 15 7 16 -2 18 -2
~etwe 5 12 9 -2 10 -2 14 4 18 -5
~ety> 18 4
~etzt 1 -4 4 -4 6 -3 14 10 18 8
~euch 1 3 10 6 18 -3
~eue> 14 -2 18 9
~euen 16 -3 18 6
~euer 0 8 1 -2 2 -4 6 -2 10 2 14 -3 15 10 16 -4
~eund 1 4 9 2 14 -2
~eute 5 -4 6 5 7 -2 11 3 12 -3 14 -2 18 5
~evat 10 -3 12 11 18 -4
~even 1 2 5 3 6 -4 7 3 14 13 16 -4 18 -8
~ever 1 3 3 -4 4 -2 5 2 9 -3 10 -4 11 -3 13 -3 14 2 16 -2 17 10
~ewal 2 2 6 -5 9 2 10 -2 14 6 15 -2 16 10 18 -4
~ewed 10 11 18 -7
~eweg 10 2 18 2
~ewer 7 -2 9 18 14 -3 16 -2 18 -4
~ewoh 11 2
~ews> 3 -2 14 3 18 12
~exac 18 8
~exam 14 4 18 4
~exce 5 5
~expe 4 2 14 -3 15 2 18 5
~expl 1 5 18 -4
~ext> 1 7 10 -2 14 -7 15 -2 16 2 18 5
~ezah 9 3 14 2 18 -3
~fach 0 -3 3 3 13 2 17 -2 18 4
~fahr 3 -2 7 8 8 -3 10 -3 12 8 14 3 15 2 16 -2 18 -5
~fall 2 -2 6 -8 14 5 18 9
~fami 1 -4 6 2 14 -6 16 -3 18 14
~fan> 0 -2 10 22 11 3 13 -15 14 -2 18 -2
~fang 10 25 14 -3 18 -13
~farb 6 -3 13 -6 14 5 16 12 18 -2
~fass 2 3 6 2 14 -2 18 -2
~fast 5 2 6 2 9 -2 14 -5 18 8
~fath 4 9 14 3 16 -2 18 -4
~feel 0 2 1 -2 2 2
~fege 5 -2 18 6
~fehl 9 -2 10 -3 13 4 14 10 15 2 18 -3
~feie 3 2 9 -2 16 -2 17 -4 18 5
~fekt 10 18 12 -3 14 -14 15 3 16 6 18 -4
~feld 0 -3 7 -2 9 4 13 13 14 -3 18 -3
~fell 4 2 10 3 13 5 18 -3
~fen> 4 -2 5 -2 6 3 7 4 10 -2 11 -2 14 -9 15 7 17 2
~fenc 6 -2 14 15 15 -3 18 -5
~fene 0 11 1 -5 15 2 16 -8
~fens 16 8 18 -3
~fert 5 5 18 2
~fest 1 2 6 2 14 -5 16 -2 18 6
~fety 18 4
~feue 0 9 1 -2 2 -2 14 -2 15 11 16 -3 18 -6
~few> 7 -3 9 5 11 4 16 -2
~ffe> 3 3 14 4 16 -6 18 3
~ffen 0 9 1 -5 3 3 6 2 10 -2 14 -6 16 -7 18 7
~ffic 0 3 11 -2 14 -4 18 13
~ffne 0 -3 2 -3 10 2 15 4 16 7
~fft> 5 4 12 -3 18 3
~fgar 3 2 7 14 9 -2 18 -9
~fgef 14 -4 15 2 16 -2 18 7
~fgeh 8 2 12 11 18 -7
~fic> 10 2 14 -2 18 4
~fice 0 3 10 -2 14 -2 18 11
~figh 3 9 4 -2 7 -3 10 -2 12 2 14 -3 16 -3 17 10 18 -2
~fill 0 -3 7 6 9 -3 18 2
~film 1 -9 8 2 17 12
~find 18 6
~fing 1 3 18 4
~fini 10 2 14 6 18 -2
~fire 2 -2 6 -2 7 -3 9 -2 10 -2 12 -2 13 -2 14 2 15 9 17 2 18 6
~firm 5 -3 12 4 13 2 14 -3 16 2 18 3
~fix> 5 5 18 2
~flac 0 -2 5 -6 10 3 12 7
~flam 0 2 1 3 13 2 18 -2
~flas 2 4 6 -2 9 -2 10 -6 11 2 13 6 14 6 16 7 18 -8
~flat 0 -4 3 11 4 2 5 2 6 -3 7 -5 9 -3 11 3 14 -5 16 -2 17 -2 18 6
~flec 7 -3 9 -2 14 7
~flic 10 -2 12 3 13 2 14 -3 18 3
~flie 2 -2 6 3 9 2 10 6 14 6 18 -8
~floa 7 2 16 6 18 -3
~floo 1 -2 5 5 9 2 10 -2 12 2 14 3 15 4 16 -4 17 3 18 -7
~flow 6 -2 7 -2 9 -4 14 -3 15 -2 16 26 18 -5
~flur 0 -2 2 12 9 -2 15 3 17 -3 18 -3
~flus 7 -6 9 16 10 -2 18 -3
~flut 7 -6 9 13 16 -3
~fnen 0 -3 2 -3 10 3 16 8
~food 1 -3 5 3 13 3
~foot 6 19 14 -6 16 -3 18 -2
~for> 1 -2 3 -2 5 5 6 2 7 -8 8 -2 9 4 10 3 13 -2 14 -4 18 9
~forc 3 11 8 -2 14 -4
~ford 2 2 18 3
~fore 2 -2 4 -3 5 -4 6 4 16 -5 17 2 18 10
~forg 1 6 5 -2 7 -2 12 17 14 -2 16 -4 17 -2 18 -5
~form 2 -2 5 2 6 -3 7 -2 9 -3 10 8 11 -2 12 -2 14 12 15 -4 16 -2
~foto 0 -2 3 2 9 -2 16 -2 18 9
~foun 2 -3 6 2 7 15 9 9 11 -2 14 -5 15 -2 16 -3 18 -6
~four 5 2 6 5 14 -3
~frag 14 2
~frau 3 3 12 4 17 -3 18 -2
~free 7 -2 9 -2 10 -2 11 4 13 8 16 2
~fres 9 -5 11 -6 16 2 18 12
~freu 1 3 18 5
~frid 9 -2 13 7
~frie 5 4 13 3
~from 6 -4 7 12 8 -3 9 -6 10 2 12 -3 14 7 15 -2 18 -2
~fron 1 -2 5 -2 6 12 7 2 8 -5 9 -3 10 -2 16 3 17 9 18 -6
~fruh 5 -5 7 -2 11 3 12 -3 18 6
~fter 14 3
~ftig 18 3
~ful> 18 2
~full 1 12 2 -2 3 -3 6 -2 7 -2 9 5 10 -2 11 -3 14 13 15 -2 16 -5 17 10 18 -14
~fund 3 -6 4 -2 6 2 10 -2 12 3 18 10
~funk 2 9 10 22 12 -2 14 -3 15 -4 16 -2 18 -13
~fur> 3 -3 7 -2 9 6 16 -2 17 2 18 3
~fuss 6 3 7 -3 9 5 14 4 16 -6
~futz 9 3
~fzug 4 -2 5 -2 9 -2 12 16 14 -4 18 -2
~gab> 11 2 14 -2 18 3
~gabe 0 3 14 -3 16 -2 17 2 18 3
~gain 2 -4 3 2 5 -2 7 -6 8 -2 9 3 12 10 16 -6 17 -4 18 11
~gan> 6 -2 7 3 9 -3 14 3 18 3
~gang 3 2 8 -2 10 5 14 2 15 -2 16 4 17 -2 18 3
~ganz 7 -4 9 6 10 -2 14 -2 16 -3 18 4
~gara 3 2 7 3 9 -2 10 4 12 -3 14 2 16 9 18 -10
~gard 1 -3 12 -3 14 2 18 9
~gare 0 -3 16 9 18 -2
~gart 1 -3 2 -2 9 7 15 2 17 2 18 -2
~gas> 0 5 1 -2 14 -2 18 9
~gasa 0 2 9 2 16 2
~gasg 0 -3 7 -2 13 5
~gash 0 -4 1 -2 11 3 13 7 18 -3
~gasl 0 3 13 -2
~gasz 16 2 18 2
~gate 2 -2 10 4 14 -3 16 9 18 -3
~gebe 2 3 4 3 7 2 9 -2 10 -5 14 -2 18 8
~gebl 9 2
~gebr 1 -2 6 3 7 -2 9 10 14 3 16 -5 17 -2
~ged> 0 -2 3 3 9 2
~geeh 6 3 8 -2 14 2 16 -2 18 3
~gefa 4 2 6 -8 7 -2 9 -2 14 9 16 -3 18 7
~gefu 2 3
~gega 6 -3 10 7 13 3 15 -2 16 3
~gege 3 13 14 -4 15 3
~geha 0 -2 3 2 12 10 16 -2 18 -5
~gehe 0 3 6 -3 7 -2 8 2 11 -2 14 -2 16 2 18 3
~geht 0 -4 1 -2 5 3 7 -2 8 3 9 -2 10 -3 11 -2 12 5 13 5 14 4 15 2 16 -3
~gehw 2 2 8 -3 10 -2 14 10 16 -3 17 -2
~gel> 2 2 3 -6 5 -5 6 17 10 -2 12 7 14 -6 15 3 17 10 18 -12
~gela 6 8 14 3 15 10 16 2 18 -13
~gelb 0 3 7 -4 9 -2 14 3 16 3
~geme 0 -3 9 2 14 -5 18 7
~gemu 2 4 4 3 5 -3 13 -2
~gen> 0 -2 1 3 3 3 11 -2 12 2 13 -3 14 -7 16 15 18 -5
~gena 14 -2 18 7
~genc 6 2 11 2 14 -3 18 5
~gend 2 -2 7 -2 9 -6 10 -2 11 14 17 5
~gene 14 -5 17 2 18 5
~gens 15 4 18 -2
~gent 0 -3 5 2 7 -3 12 -2 14 9 15 2 16 -2 17 2 18 -3
~geon 14 -2 16 7 18 -3
~gepl 7 8 9 -2
~ger> 0 4 3 9 5 -2 6 2 7 -2 8 -4 10 9 13 -3 14 -7 16 -3 18 2
~gera 3 2 7 -2 9 -2 14 9 16 5 18 -5
~geri 2 3 7 3 8 11 10 -2 14 -3 15 -3 18 -3
~gero 4 -2 14 5 16 3 18 -4
~geru 0 -3 7 -2 12 -3 13 3 14 -4 17 15 18 -3
~ges> 5 6 6 -2 7 2 9 4 12 -5 14 4 15 -2 16 -2 18 -3
~gesc 0 6 1 2 5 -2 6 -2 7 -2 12 2 15 -5 18 5
~gese 1 -3 6 11 9 -2 13 2 16 -3 18 5
~gesp 6 2 7 2 10 -3 11 -2 12 6 14 -5 15 14 17 4 18 -11
~gest 1 -2 3 -2 6 4 8 -3 9 -3 14 9 15 -2 16 7 17 2 18 -2
~get> 0 -2 3 -2 4 2 5 4 7 -2 8 7 9 -4 10 -3 12 3 14 -8 15 -2 16 -2 17 -2 18 13
~geta 2 2 9 8 10 3 15 -2 16 -2 17 -2 18 -2
~getr 6 3 14 -2 17 3 18 -2
~gets 2 -2 9 -7 11 12 13 3 14 2 16 -2 18 -2
~gett 1 8 5 -2 11 -2 16 -3 18 6
~gewa 2 2 7 -5 9 8 14 6 16 -3 18 -2
~gewi 7 -3 9 5 16 2
~gged 0 -2 3 3 9 2
~gger 0 6 14 -3
~ghbo 1 -6 4 -2 5 -4 6 -7 7 4 15 -7 16 3 17 14 18 3
~ght> 4 -2 5 -2 7 -4 10 6 11 5 12 3 14 -3 15 -3 16 -9 17 17 18 -9
~ghte 3 2 6 -2 9 2 12 3 16 5 17 -2
~ghti 3 14 6 -2 7 -3 14 -2 16 -3 17 12 18 -11
~ghts 10 8 12 -3 17 -7 18 5
~gier 9 -2 10 6 18 3
~ging 1 14 2 3 5 2 6 4 7 5 9 -2 10 -4 14 -9 16 -4 17 -4
~give 2 2 9 -3 11 -6 16 2 18 10
~givi 2 6 10 -3 14 4 16 -2 18 -2
~gkei 1 -3 10 2 16 -2 18 6
~glas 1 2 6 -4 8 2 14 -12 16 10 18 4
~glei 4 -2 6 -2 7 2 18 6
~glic 8 3 14 -2 18 2
~glin 4 10 6 11 14 -4 16 -5 18 -5
~gloc 7 -2 9 3 14 18 18 -12
~glov 3 -3 5 -3 12 -10 13 2 14 5 16 -3 17 2 18 12
~gluc 10 3 11 4 14 -2
~gnet 6 9 9 2 18 -6
~goes 10 -2 17 11 18 -5
~goin 0 3 6 2 9 -2 10 -8 11 14 14 -2 15 -2 16 -2 17 -2 18 2
~gone 1 12 6 -2 8 3 15 -2 16 -4
~good 1 3 3 -2 7 2 9 -2 14 -2 18 6
~got> 0 2 1 4 2 15 7 -3 9 -2 10 -3 12 13 13 -7 14 -4 16 -4 17 -3 18 -5
~gove 8 2 14 -3 18 3
~gree 11 3 16 2
~gros 5 3 6 2 16 -3 18 3
~grou 5 4 6 -3 10 6 12 -5 14 2 16 2 18 -3
~grus 1 4 9 2 14 -2
~gstu 8 8 14 -3 16 -2
~gues 1 -14 14 -3 15 2 17 6 18 14
~gull 9 11 14 -5 18 -2
~gung 10 2
~gush 7 7 9 -4
~gut> 9 -2 14 5 18 3
~gute 0 7 5 2 6 4 12 -3 16 -3 18 -3
~gutt 14 20 16 -2 18 -12
~habe 7 5 10 -2 11 -3 15 11 17 -2 18 -5
~hach 1 3 7 2 8 -4 14 5
~had> 2 -2 3 -4 4 -6 7 -2 8 2 9 5 11 -3 17 -2 18 13
~hade 1 -3 14 -3 18 9
~hadi 14 17 16 -2 18 -8
~haft 18 3
~hahn 7 4 9 -3
~hake 12 11 17 2 18 -6
~halb 7 -2 9 10 16 -2
~half 5 17 6 2 13 2 18 -12
~hall 2 2 3 2 7 3 8 2 9 -4 10 2 18 -2
~halt 2 7 7 -2 10 5 14 5 15 -2 16 -2 18 -8
~han> 4 3 6 2 14 -3 15 2 16 -2 18 3
~hand 0 -2 1 11 2 -2 5 4 6 2 7 -2 9 -2 14 -5 15 -2 17 -2 18 2
~hang 5 3 6 2 9 -3 11 -2 12 5 14 -11 15 2 16 9
~hank 1 -4 2 -2 5 -2 8 -4 9 2 10 -3 12 2 14 3 15 -2 16 2 18 12
~happ 2 3 5 2 9 -2 14 -3 16 -3 18 11
~hard 1 3 7 -13 14 10 16 -2 17 2 18 5
~hare 12 -2 13 2 14 -2 18 8
~harp 18 3
~has> 2 -2 3 5 5 7 6 9 9 2 10 -2 11 -3 13 -2 14 2 15 -3 16 -3 17 -5 18 -6
~hat> 1 -2 2 7 3 -2 7 -2 9 -3 10 6 11 -3 13 -5 14 -2 15 -3 16 5 18 4
~hatt 2 2 7 -2 9 -2 14 -3 18 12
~hauk 4 -3 14 9 18 -2
~haus 0 -2 1 6 3 2 6 -3 7 -3 8 12 9 2 10 -2 11 -2 14 3 15 -2 17 -3 18 -2
~have 1 7 6 -4 7 -6 8 -2 12 -2 14 5 18 8
~haza 8 -2 14 13 16 -4 18 -2
~hbar 0 6 3 -4 4 -2 10 -3 14 -3 17 13 18 -2
~hbas 7 -3 9 8
~hbec 9 2
~hbod 1 4
~hbou 1 -6 4 -2 5 -4 6 -7 7 4 15 -7 16 3 17 14 18 3
~hday 2 3 18 3
~head 0 11 2 2 6 -2 7 -9 9 10 10 4 14 -2 16 -3 18 -6
~hear 2 -2 3 2 4 -5 5 6 9 3 12 -5 14 2 15 2
~heat 0 -4 11 10 13 5 14 -2
~heav 14 8 18 -3
~hebe 6 -3 8 2 14 9 18 -3
~heck 7 -2 10 -2 14 -2 16 11 18 -3
~hed> 0 -2 8 2 9 -5 12 7 14 6 15 16 16 -4 17 -2 18 -12
~hedg 14 -3 16 5
~heib 6 3 8 4 14 -7 16 -3 17 2 18 3
~heid 2 3 4 3 7 3 9 -2 10 -4 18 3
~heis 13 3 18 3
~heit 6 3 13 2 18 3
~heiz 0 -3 9 -2 11 16 14 -3
~hell 4 -2 5 -2 12 3 18 6
~help 1 -4 4 3 7 -3 9 2 15 3 17 3
~hem> 6 -2 9 -5 11 -5 17 2 18 12
~hen> 1 -2 3 -2 6 -2 9 6 13 -2 14 2 16 -3 17 -3 18 5
~hene 0 2 1 -2 2 4 6 2 9 -2 10 2 13 -2 14 -3 15 3
~her> 1 -3 4 8 5 6 6 -3 7 -2 9 -4 10 -6 11 2 12 -2 13 4 15 6 16 -3 17 -2
~hera 7 3 8 12 9 -3 14 -3 15 -3 18 -3
~herb 18 4
~herd 0 8 1 -2 2 17 11 -2 13 -5 16 -2 18 -7
~here 5 3 9 2 10 -6 12 -3 14 -5 15 -2 16 7 17 -3 18 5
~herm 11 15 14 -2 18 -7
~herr 6 3 8 -2 9 -2 15 8 16 -3 18 2
~hers 2 -2 17 2 18 5
~heru 1 -4 3 3 7 8 9 -4 10 3 11 -2 14 -4 15 -2 16 10 17 -2 18 -2
~herz 4 3 10 3
~hes> 0 2 2 -3 6 8 7 -2 8 5 10 2 13 2 14 -10 15 -4 16 13 18 -9
~hest 4 2 17 12 18 -6
~heut 5 -4 6 4 7 -2 11 3 12 -3 18 3
~hey> 3 2 6 3 8 -2 9 -2 10 4 14 -2 15 -2 16 -6 17 9
~hgeb 6 2 10 5 14 6 18 -6
~hich 1 2 2 -2 6 -3 10 8 11 3 13 -3
~hick 1 6 9 2 16 -2
~hied 18 6
~hief 6 -3 14 9 18 -2
~hier 3 -2 5 7 7 -2 8 4 12 -2 16 -2 18 5
~high 1 -3 6 14 14 -13 16 -6 18 15
~hild 1 -2 3 3 8 -3 10 -2 14 -2 15 3 16 9 17 -4 18 2
~hile 6 3 7 -2 9 -3 14 3
~hilf 1 3 3 2 5 2 10 -3 17 -3 18 2
~hin> 0 3 6 -3 7 -2 8 3 9 2 11 -2 16 2 18 2
~hind 0 3 5 7 9 -2 13 -3 16 2 18 -5
~hine 1 2 2 3 7 2 9 -4 13 21 14 -2 16 -2 17 -2 18 -8
~hing 1 7 4 -3 5 -2 7 2 9 -6 10 -4 11 -2 12 2 14 -4 15 -3 16 3 17 6 18 8
~hink 4 9 9 -4 14 -2 18 3
~hint 0 -2 1 4 4 -3 5 4 7 -2 10 -2 12 2 14 -7 15 6 16 12 18 -5
~hinu 7 2
~hirr 1 4
~his> 0 2 1 -2 3 3 4 3 5 11 7 2 8 2 10 -4 11 -3 12 -5 16 -4 17 -3
~hiss 0 10 13 -4
~hit> 0 15 3 4 7 -2 9 -2 14 -4 17 -2
~hlaf 14 2 17 8 18 -5
~hlag 2 4 3 -6 7 -3 8 2 14 5 16 -3 17 11 18 -4
~hlau 7 3
~hlec 0 2 7 -2 9 3
~hlen 8 -4 9 -2 14 6 15 -2 18 8
~hler 0 4 10 4 13 3 18 -3
~hlie 8 2 13 2 14 5 17 -2 18 2
~hlos 8 7 9 -3 14 -6 15 9 16 -2 18 3
~hlsc 13 6 16 9 18 -6
~hlt> 1 -5 4 -2 7 -4 13 4 15 3 18 8
~hlus 7 -8 8 16 9 2 10 -2 14 -5 15 9 16 -2 18 -2
~hmas 7 2 13 6 18 -2
~hmel 14 -2 15 11 16 -2 18 -3
~hmen 14 -2 16 -2 18 8
~hmer 0 2
~hmor 2 2
~hnar 9 2
~hne> 8 18 9 -4 13 2 14 -3 15 8 18 -12
~hnel 6 -3 7 -2 10 4 13 2 15 -2 18 5
~hnen 12 4
~hner 11 2
~hnit 14 7 16 6 18 -7
~hnun 0 -2 8 6 11 7 14 -2 15 -2 18 -4
~hob> 0 2 1 -2 13 3
~hoch 7 12 9 -6 10 -4 16 11 18 -7
~hock 2 3 18 3
~hoel 3 -4 6 3 16 -2 17 -2 18 4
~hof> 1 3 7 -2 10 2 14 11 15 5 17 4 18 -16
~hoff 14 4 16 -6 18 5
~hofl 6 2 13 2 14 -2 18 4
~hold 6 7 14 -2 18 -2
~hole 4 -2 6 2 7 -2 10 -2 14 23 16 -3 18 -10
~holi 8 3 15 -3 18 5
~home 1 4 5 2 6 -3 18 4
~hon> 1 -2 7 6 9 -3 12 3 18 4
~hone 1 -2 7 2 9 -2 10 8 12 -2 14 -3 15 5 16 -3
~hool 3 2 9 2 14 -2 16 6 18 -2
~hop> 15 -2 17 2 18 4
~hope 7 -2 8 4 18 4
~horn 5 -2 18 5
~hort 2 2 7 4 9 -5 18 5
~hose 7 2 9 5 14 -2 18 5
~hoss 0 11 7 -2 12 4 18 -8
~hot> 1 9 7 -3 9 4 11 11 13 2 14 -5 16 -3 18 -5
~hoto 9 -2 14 -2 18 10
~houg 0 5 3 -2 13 -3 16 3
~houl 9 3 16 4 18 3
~hour 1 2 5 19 10 -2 12 -4 14 -2 16 -2 17 3 18 -5
~hous 3 3 6 3 14 -4 16 -2 18 6
~hout 8 2 14 -2 16 -2 17 10 18 -3
~how> 0 -3 1 3 10 -2 14 -7 15 -2 18 16
~howe 7 -11 9 16 18 -2
~hows 11 4 12 5 13 3 18 -3
~hran 9 -2 10 -2 13 5 16 8 18 4
~hrba 14 7 18 -3
~hrbr 7 -8 9 -2 14 4 18 6
~hre> 3 -2 4 -2 9 3 10 5 14 -2 17 2 18 2
~hrea 6 2 18 2
~hree 6 -2 14 -2 16 2 18 8
~hren 3 -2 6 8 7 10 9 -2 10 -2 14 2 15 -2 16 -3 17 -5
~hrer 6 12 14 -3 18 -5
~hrfa 0 -3 9 2 16 2 18 2
~hrli 3 -2 7 -2 14 4
~hroo 1 -2 6 -4 7 6 10 10 13 -9 14 6 18 -4
~hrou 2 5 7 10 9 -7 10 -2 14 -3 18 5
~hrra 8 -5 9 -4 14 2 15 6 16 5
~hrst 2 2 12 16 16 -4 18 -6
~hrt> 6 -2 7 -2 9 7 14 -4 17 2 18 7
~hrte 6 3 8 -2 14 2 16 -2 18 3
~hst> 2 2 9 -2 14 -2 17 2 18 5
~hte> 1 3 10 -5 11 2 18 3
~hten 0 -2 3 2 4 -2 6 -2 7 3 12 3
~hter 0 10 3 3 4 -2 6 -2 12 2 13 -7 16 3 17 -2
~htig 14 5 16 -6 18 4
~htin 3 14 6 -2 7 -3 14 -2 16 -3 17 12 18 -11
~hts> 0 -3 3 -2 5 -2 9 -4 10 5 11 -2 12 -3 13 4 15 -2 16 -4 17 13 18 2
~htun 5 3 7 -7 9 8 10 3 12 -3
~huge 0 2 4 -3 10 2 14 2 17 3
~hule 5 3 12 -3 18 6
~hulk 3 -2 7 -2 14 3
~hund 12 -2 14 -2 16 17 17 3 18 -6
~hurr 5 4 12 -3
~hurt 3 2 4 -4 14 4 15 2 18 5
~husb 0 3 3 -4 17 -2 18 9
~hut> 5 12 8 4 16 -2 17 8 18 -11
~hutc 0 3 10 -2 15 3 18 4
~hwar 1 8 6 -2 9 -2 14 12 16 -3 18 -7
~hwas 10 -3 13 12 18 -2
~hweg 2 2 8 -3 10 -2 14 10 16 -3 17 -2
~hwem 9 5 18 -2
~hwer 4 4 5 2 8 -7 14 12 16 -2 18 -2
~hwie 1 -3 2 2 10 2 18 3
~hwin 0 6
~iato 0 -2 7 3 11 14 16 -4 18 -3
~ibe> 6 3 8 4 14 -7 16 -3 17 2 18 3
~ible 9 3 12 3 14 -2 18 5
~ibt> 0 -5 7 -7 9 -3 12 2 13 4 14 -2 18 17
~ice> 3 -2 4 -2 5 -4 10 -3 14 -2 15 -3 16 -2 18 19
~iced 7 3 10 -2 13 9 14 -2 18 -4
~ices 18 2
~ich> 3 2 6 2 10 -3 12 -2 13 -2 14 -2 15 2 16 -5 18 10
~iche 6 -2 7 -4 10 4 12 -2 14 11 15 -2 17 2 18 2
~icht 2 -2 7 -2 9 5 11 4 13 4 14 -3 15 -3 18 -2
~ick> 0 -2 1 2 8 11 15 -2 18 -3
~icke 9 2 10 -2 12 6 16 -3 18 -2
~icks 6 12 18 -5
~icle 12 -2 13 2 18 4
~iday 8 3 15 -3 18 5
~ide> 1 7 3 5 7 -4 9 3 12 -2 14 -5 15 -2 16 6 17 -2 18 -5
~ided 3 3 8 -2 14 3 18 2
~iden 4 -2 16 6 18 2
~ider 6 -3 10 7 11 -2 16 -3 18 3
~idew 6 -5 7 -5 9 9 16 11 18 -5
~idge 9 -2 13 7
~idor 1 4 7 -2 9 -2 14 -3 16 3 17 9 18 -5
~ids> 7 -7 17 9
~iece 16 5 18 -2
~iech 0 6 2 2 7 -2 10 -2 13 5 18 -4
~iede 0 2 2 2 6 -3 7 -2 8 -2 9 -3 12 2 14 -4 18 17
~ief> 6 -6 14 6 16 5 18 -2
~iefe 7 19 10 -2 14 3 16 -2 18 -13
~iefg 3 2 7 14 9 -2 18 -9
~ieg> 1 2 4 2 7 2 11 -2 17 -4 18 2
~iege 5 -5 6 14 10 -3 12 11 13 -5 14 -6 16 15 18 -13
~iegt 7 -2 9 -2 10 2 15 -2 16 17 17 -2 18 -4
~ieht 1 15 13 2 14 -3 18 -7
~iel> 3 -2 7 2 9 -2 14 2
~iele 1 2 8 2 10 -2 11 -2 12 2 14 -6 16 -4 17 -3 18 12
~ielp 9 2 14 -3 16 4
~iema 9 -2 12 3 16 -2 18 3
~ien> 1 -3 7 3 9 -8 14 -3 16 5 17 5 18 6
~iend 5 5
~ient 2 4 4 3 5 -3 13 -2
~ienu 6 2 18 2
~iept 1 -2 13 4 15 3
~ier> 0 -4 3 -2 4 -2 5 6 7 -2 8 4 10 -2 12 -2 15 -2 18 11
~iere 4 -2 9 -2 14 3 18 4
~ieri 1 -3 2 2 10 2 18 3
~iers 1 -9 8 2 18 10
~iert 2 -3 5 3 6 -4 8 2 9 -2 12 -2 15 -2 16 13 17 -2 18 -3
~ieru 18 7
~ies> 2 -4 4 2 6 9 10 -3 14 -5 16 -5 17 10
~iese 6 -9 7 -4 9 7 14 8 16 18 18 -13
~iess 8 2 13 2 14 5 15 -2 17 -2
~ife> 1 -2 3 7 4 8 10 -2 13 2 14 -2 17 -3 18 -2
~iff> 14 -2 15 3
~ifft 5 4 12 -3 18 3
~ift> 1 -2 2 -2 3 -2 4 -2 5 4 7 -2 8 -2 9 -3 10 -2 12 22 14 -2 15 -2 16 3 17 -2 18 -5
~igar 0 -3 16 9 18 -2
~ige> 0 2 5 -5 6 -3 12 6
~igen 7 5 11 2 12 -2 16 3 18 -2
~igeo 14 -2 16 7 18 -3
~igh> 1 -3 6 14 14 -13 16 -6 18 15
~ighb 1 -6 4 -2 5 -4 6 -7 7 4 15 -7 16 3 17 14 18 3
~ight 1 -6 3 5 4 -2 5 -2 7 -4 10 9 11 5 12 2 14 -2 15 -3 16 -8 17 13 18 -7
~igke 1 -3 10 2 16 -2 18 6
~ign> 4 -3 10 -2 14 11 16 8 18 -5
~igt> 1 7 6 4 9 -2 10 -2 11 3 13 3 14 6 15 -2 16 -6 17 -2 18 -5
~ihre 3 -2 4 -2 14 -2 17 3 18 5
~ike> 6 -4 9 -5 12 3 15 15 16 -2 18 -4
~ikes 4 2 10 2 15 -4 18 4
~ild> 3 4 5 2 6 -5 9 -3 10 -2 14 2 15 4 16 10 17 -2 18 -3
~ilde 0 11 6 -5 7 -3 10 -2 14 -3 16 6 17 6 18 -6
~ildi 1 -3 7 -2 8 10 9 2 14 -6 16 2
~ildr 1 -2 4 -2 6 7 8 -3 9 2 14 -4 16 2 17 -3 18 6
~ile> 6 -10 7 -4 9 -2 14 17 16 5
~iler 0 3 1 -2 7 4 9 -4 11 12 16 -2 18 -5
~iles 1 2 6 -3 7 2 10 -2 18 3
~ilet 5 2 9 10 14 -2 18 -3
~ilfe 1 3 3 2 5 2 10 -3 17 -3 18 2
~ilie 1 -4 6 2 14 -6 16 -3 18 14
~ilin 0 -2 2 3 6 8 7 10 9 -5 10 -2 14 5 15 -3 16 -2 18 -7
~ill> 2 -3 3 3 4 -4 6 -3 7 -4 9 4 10 -2 15 -3 16 3 17 -5 18 13
~ille 7 2 9 -2 12 -10 16 19 18 -2
~illi 7 2 17 6 18 -3
~ills 7 5 9 -5
~ilm> 1 -9 8 2 18 10
~ilte 2 2 6 3 14 -3 18 3
~ime> 10 2 11 -2 14 -4 15 -2 17 2 18 11
~imer 9 -3 13 -5 14 -2 16 21 18 -4
~imes 7 -3 9 2 18 3
~imme 1 -2 2 -2 5 -2 7 2 8 -4 9 -4 10 16 12 -2 13 -2 15 -2 16 -4 17 -2 18 8
~immi 14 -4 16 5
~immt 10 -4 13 3 14 -2 16 10 18 -3
~inbr 8 4 14 -2
~ince 4 -2 7 5 8 2 9 11 12 2 14 -7 18 -5
~ind> 7 -3 9 -2 11 -2 12 -3 14 5 18 6
~inde 0 3 8 -2 10 -2 12 2 14 2 16 -2 17 2 18 5
~indi 12 7 17 -4 18 5
~indo 1 2 6 6 14 -2 16 2 17 2 18 -4
~ine> 0 -2 2 13 3 5 5 -2 6 -8 9 -2 10 -4 11 -2 13 8 14 5 15 -2 17 -2 18 -6
~inem 0 11 7 -5 8 12 14 -9 16 -7 18 2
~inen 0 -4 4 3 6 -5 7 -5 9 -2 10 10 12 5 17 -6 18 7
~iner 3 2 5 3 6 3 14 2 18 -4
~infa 3 2 4 2 9 8 16 -4 17 -2 18 3
~infe 5 -2 18 6
~info 5 4 6 -2 12 -2 14 4 18 3
~ing> 1 2 3 4 6 6 7 4 9 -2 11 2 14 -2 16 -2 17 2 18 -8
~inga 3 2 8 -5 14 6 16 3 17 -2 18 2
~inge 9 -6 10 -2 11 8 12 -2 15 2 16 -2 18 5
~ingi 1 18 10 -2 14 -2 16 -3 17 -5 18 2
~ings 1 -2 3 -2 14 -5 17 2 18 13
~inig 6 -3 9 2 12 -2 14 2 16 2
~inin 5 4 6 14 7 2 9 -2 14 -6 18 -3
~inis 6 -3 10 2 14 5 18 -2
~inju 2 -2 4 4 6 -2 16 -3 17 2 18 3
~ink> 4 7 7 4 9 -5 14 -2 18 2
~inko 0 2 18 3
~inks 0 2 14 -2 16 5 18 2
~inkt 5 -3 9 4 10 4 14 -2 15 5 16 6 18 -5
~inma 1 -3 18 8
~inne 2 3 4 3 13 -2 16 -2
~ins> 1 19 4 3 6 -2 7 -2 8 12 9 -6 10 -2 11 -2 15 -2 16 5 18 -17
~insi 5 -3 12 -2 13 2 14 -3 16 4 18 9
~inst 1 -4 6 2 7 -2 9 3 15 2 16 -2
~insu 1 -4 7 3 14 6 18 -2
~int> 7 5
~inte 0 -2 1 3 2 -3 4 -2 5 2 6 -3 9 -2 10 2 14 -3 15 9 16 7 18 -3
~intm 0 -3 18 5
~into 1 -4 2 2 3 13 7 3 8 8 9 -8 10 -2 14 2 16 3 18 -10
~inut 5 2 7 -5 9 -6 15 2 16 -3 17 2 18 7
~inzi 15 2 18 2
~ion> 0 -2 2 5 6 -2 7 -2 10 3 11 -2 15 -2 16 -2 18 4
~ipe> 0 9 7 4 18 -4
~ipes 7 -2 9 16 17 -2 18 -6
~ippe 4 7 6 2 9 -4 14 19 16 -6 18 -10
~ippi 7 3 9 4 18 -2
~ips> 4 7 7 -4 9 10 10 5 13 -3 18 -6
~ird> 0 -2 3 -2 7 11 9 -2 10 -3 11 -4 13 3 15 -2 17 4 18 5
~ire> 6 -2 7 -3 9 -2 10 -3 12 -2 13 -2 14 4 15 8 18 6
~irec 6 -4 12 3 14 3 18 3
~ired 9 7 12 2 18 -6
~irek 1 4 5 3 14 -2 16 -2
~irem 1 -4 11 2 16 4
~ires 2 2
~irin 2 -3 10 20 14 -2 18 -10
~irma 6 2 13 2 14 -2 18 4
~irne 10 11 18 -4
~irro 2 -7 5 -6 10 7 12 10 14 -2 18 3
~irrs 1 4
~irs> 1 12 2 4 3 8 4 -4 5 -2 6 3 7 5 9 -4 10 -2 11 -2 14 -8 15 -3 16 -4 17 4 18 -5
~irth 2 3 18 3
~irty 0 3 13 4 14 8 16 -5 18 -3
~irwe 1 -7 2 -6 10 6 16 9
~isas 18 5
~isch 0 3 1 -2 5 6 9 14 10 -2 14 2 15 -2 16 -4 18 -7
~ise> 1 2 7 5 12 6 14 -2 18 -8
~iser 11 3 14 11 18 -7
~ish> 6 2 14 -3 16 10 18 -3
~ishe 0 -2 9 -4 11 -2 14 8 15 11 16 -2 17 -2 18 -4
~ishw 10 -3 13 12 18 -2
~isis 14 -2 18 4
~ispl 2 -4 4 -2 12 5 13 8
~iss> 6 -2 9 -2 10 -2 13 2 14 6
~isse 2 2 6 10 7 3 8 9 9 -2 10 -2 14 -5 15 -3 16 -2 18 -4
~issi 0 8 6 -2 8 -5 13 -4 14 20 15 -2 16 -3 18 -4
~isst 1 15 6 10 10 -2 14 -6 16 -5 18 -3
~issv 6 2 15 2 16 -2 18 3
~ist> 1 -2 2 -2 3 -2 5 2 8 -3 10 5 14 9 15 2 17 -2 18 -4
~iste 1 7 2 15 14 -5 15 3 18 -12
~isun 12 2 18 5
~itbe 11 2
~itbr 7 6 14 -2 18 3
~itch 3 -2 6 -2 9 6 10 16 13 -2 14 -5 16 -5 17 -3
~ite> 0 -2 4 -3 10 -2 11 2 14 -6 15 -2 16 3 18 11
~ited 6 -2 12 2 18 4
~iten 1 -3 14 -2 15 3 16 -2 18 5
~iter 0 2 4 4 6 2 13 3 14 -5 16 -3
~ith> 0 -4 3 -2 4 -2 5 -3 6 -4 7 -4 10 4 12 4 16 -2 17 9 18 6
~itho 8 3
~itpu 1 3 7 3 14 -3 18 4
~its> 1 7 5 -3 6 7 7 6 9 -3 10 -3 11 3 17 -3 18 -6
~itsp 18 3
~itt> 0 11 3 13 11 -2 14 -3 16 2 18 -13
~itte 0 2 1 -2 3 -2 5 -2 6 -2 7 -2 9 2 11 8 12 -3 14 2 15 3 16 3 18 -5
~itti 3 8 4 2 15 -4 16 -2 17 -2
~ittl 12 3 13 2
~ittw 6 2 7 -2 10 -2 12 2 14 -2 18 10
~itun 0 4 1 3 9 2 11 -2 17 -3
~ity> 10 3 16 5 18 -3
~itze 7 -2 9 4
~itzs 6 -3 10 7 13 3 15 -2 16 3
~itzt 2 35 7 -6 9 5 10 -5 14 -3 16 -4 18 -13
~ium> 1 -3 13 2 14 -5 16 -2 18 11
~ive> 4 -3 6 -2 9 -6 10 -3 11 -5 13 2 14 12 15 -3 18 10
~ived 6 -2 16 2
~ives 2 2 5 4 9 2 11 2 14 -2 15 -2
~ivin 2 6 10 -3 14 4 16 -2 18 -2
~izko 9 -2 11 5
~izun 11 17 14 -2 18 -7
~jahr 1 -3 6 -2 7 -5 9 -2 14 8 18 9
~jede 7 -2 8 20 10 -2 14 2 15 -3 16 -2 18 -8
~jema 13 -4 16 5 18 8
~jetz 6 -4 14 7
~join 0 3 9 4 18 -4
~jung 2 -2 7 -2 9 -7 14 3 18 10
~jure 2 -2 4 4 6 -2 16 -3 17 2 18 3
~just 6 10 8 3 9 2 10 -2 14 -5 15 -2 16 -2 18 -2
~kabe 2 6 6 -2 10 4 14 -2 16 5 18 -4
~kalt 7 -4 9 4 10 -2 11 20 18 -13
~kam> 6 3 14 -2
~kame 1 2 11 -2 15 8 17 -4 18 -2
~kann 0 2 1 -2 2 -3 4 2 6 4 7 10 8 3 9 -3 10 -2 11 -2 14 -3 16 -3 17 3 18 -2
~kapu 2 -4 6 -2 8 -2 9 4 14 2 15 -2 16 3 18 6
~kart 1 5 2 -2 10 -6 16 6
~kast 1 -2 2 24 9 3 10 -8 11 -2 13 -2 14 -2 15 4 16 7 17 -2 18 -11
~kata 15 2 18 2
~kaum 9 -2 16 2 18 6
~kay> 6 4 8 -4 14 4
~kdos 2 2 10 4
~ked> 1 -3 3 2 5 6 7 2 10 -2 11 -2 15 9 16 -4 18 -5
~keep 0 2 1 -4 4 -2 5 -6 9 -2 10 -6 11 8 13 2 14 2 15 9 17 -2
~kein 0 -5 1 -3 6 -2 7 -2 9 7 10 14 11 7 12 -2 13 6 14 -4 15 -2 16 2 17 2 18 -14
~keit 1 -3 10 2 16 -2 18 6
~kel> 4 -3 7 -3 9 12 10 21 14 8 15 -2 16 -3 18 -18
~kell 0 4 4 -2 6 -2 7 10 9 -3 10 7 11 -2 14 -5 16 2 17 -3 18 -2
~kelt 6 -4 9 16 12 2 14 5 16 -3 18 -8
~ken> 1 -2 4 3 7 3 8 -3 9 -4 12 -3 14 2 15 -2 16 6 17 -2
~kend 1 -2 6 6 8 3 9 -3 16 -5 17 5
~kenn 9 2 14 -2 18 2
~ker> 0 6 9 -3 11 -2 14 8 15 -2 16 2 17 -3 18 -3
~kert 0 -2 5 -6 10 3 11 5 12 6 18 -2
~kes> 0 2 5 -3 6 -2 8 -2 9 2 10 -4 11 -2 12 11 13 7 14 5 15 4 16 -6 17 6 18 -16
~ket> 10 6 14 -3 16 -3 18 5
~kets 7 -3 9 2 10 3
~kett 10 7 13 -3 14 4 18 -4
~key> 8 7 14 -3 17 -2 18 5
~kick 3 5
~kids 7 -7 17 9
~kill 8 2 16 3 17 2 18 -2
~kind 1 -2 4 -2 6 -2 7 -3 8 -2 14 6 18 9
~king 2 2 3 10 5 -3 6 3 7 -7 8 -2 9 7 11 2 15 -2 16 4 17 -2 18 -9
~kipp 6 4 14 7 16 -7 18 -3
~kis> 5 -5 13 2 14 -3 16 2 18 7
~kitc 3 -3 9 2 10 5 14 -4 17 -2 18 5
~kite 6 -2 12 4 14 2
~kitt 3 -4 6 3 16 -2 17 -2 18 4
~klar 1 6 12 3 14 -2 16 -2
~klem 5 -3 14 18 18 -10
~kles 15 10 18 -6
~klin 1 2 5 14 9 -4 10 -2 11 -2 15 11 16 -2 17 -2 18 -10
~knal 17 3
~knif 3 5 13 3 14 -2 17 -3 18 2
~knis 1 8 2 18 14 -3 15 4 16 -3 18 -13
~knob 0 6 11 3 13 3 14 -2 18 -3
~knoc 9 8 17 -2 18 -2
~know 1 2 6 -2 8 -4 14 -2 15 -2 18 13
~komm 2 2 5 3 6 2 7 4 8 7 9 3 10 -4 12 3 13 -2 14 -7 15 -3 17 -3
~komp 6 3 7 3 14 -3
~kon> 1 -2 6 -6 14 6 18 11
~konn 6 7 10 4 16 -5
~konz 6 -2 16 2 17 -7 18 11
~kopf 0 2 7 -8 9 8
~korp 9 -2 11 5
~kost 5 -4 14 2 18 4
~kpla 6 -3 14 2 16 23 18 -17
~krag 5 2 18 5
~krie 1 2 7 2 11 -2 17 -3 18 2
~kruf 18 6
~ktio 10 2 13 3 18 -2
~kuch 1 3 5 2 7 5 9 -3 11 2 16 -2
~kuhl 13 6 16 9 18 -6
~kumm 0 10 14 -2 18 -3
~kund 11 2 18 3
~kurs 14 -2 18 3
~kurv 0 -2 3 2 4 -2 6 -2 7 3 9 2 18 3
~kurz 2 5 4 2 7 2 9 -2 10 5 16 -2
~kven 7 4 9 -2
~kwun 10 3 18 2
~lab> 6 17 14 -8 18 -5
~lace 3 -3 6 2 8 3 9 -4 16 -2 17 -2 18 7
~lach 1 3 18 4
~lack 0 -2 1 9 4 -5 5 -5 10 17 12 5 14 3 15 -2 16 -2 17 -2 18 -11
~lade 14 2 16 4 18 -3
~lag> 2 4 6 -3 14 9 18 -3
~lage 6 2 8 3 10 -2 12 3 14 -7 15 4 16 -4 18 8
~lagl 7 -2 9 3 14 18 18 -12
~lagt 3 -8 17 15
~lame 0 2
~lamm 5 4 13 2 14 -3
~lamp 0 -2 2 9 7 -2 9 -2 10 16 12 -4 14 -2 18 -6
~lan> 6 -4 16 2 18 5
~lanc 18 4
~land 6 5 9 -2 15 -2 17 -6 18 10
~lane 3 -2 17 4
~lang 7 -4 8 2 9 3 12 2 14 -3 16 2 17 10 18 -3
~lans 6 2 9 -3 14 3 18 5
~lant 6 3 7 -2 9 -3 14 3
~lapp 6 7 10 -2 14 4 18 -3
~laps 6 3 14 2 18 -2
~lar> 4 4 6 3 7 -2 8 -2 9 -5 11 -2 14 -6 17 -2 18 10
~larg 2 6 6 -2 9 2 10 -3 16 8 18 -4
~larm 0 3 1 4 5 6 8 -2 9 -2 10 -4 12 -2 14 -2 15 5 16 -2 17 12 18 -11
~las> 6 -2 10 2 14 -5 16 8
~lash 2 5 9 2 10 -6 11 2 13 7 18 -3
~lass 1 2 6 -2 7 2 8 3 10 -2 11 5 12 4 13 -5 14 -8 16 9 18 -3
~last 2 -3 6 -4 7 -4 9 -4 14 12 16 2 17 -2 18 7
~lat> 0 -3 3 11 5 2 6 -3 7 -5 9 -3 11 3 16 -2 17 -2 18 4
~late 6 3 9 -6 15 -2 16 -4 17 5 18 11
~latt 9 -3 13 2 14 13 16 -5
~latz 3 -2 6 -2 9 11 10 -2 11 -2 14 -2 15 -2 16 15 17 -2 18 -6
~laub 1 -5 4 2 6 -2 9 2 16 3 18 4
~lauc 7 3
~lauf 7 3 9 11 10 -2 13 -2 14 -4 15 7 18 -8
~laun 13 16 14 -2 18 -7
~laut 1 2 11 -2 17 5
~lawn 6 -4 7 -2 9 14 16 -6
~lay> 2 -4 6 -2 12 5 13 8
~lbe> 9 -4 14 2 16 3 18 5
~lcom 16 2 18 3
~lcon 1 -2 5 7 6 -2 11 -2 14 -4 15 -3 16 4 18 8
~ldat 1 2 4 2 7 2 11 -2 17 -4 18 2
~lder 0 9 1 2 6 -4 7 -2 9 -3 14 -3 15 8 16 2 17 4 18 -7
~ldet 0 -3 9 4 14 -6 18 7
~ldie 1 -9 8 2 18 10
~ldin 1 -4 6 6 7 -2 8 9 9 2 14 -8
~ldre 1 -2 4 -2 6 7 8 -3 9 2 14 -4 16 2 17 -3 18 6
~leak 2 3 9 14 10 -2 11 2 13 2 18 -11
~lean 0 2 1 -4 2 -2 6 4 14 7
~lear 7 -2 9 9 12 -2 16 -5 18 2
~leas 2 -4 3 -2 4 -4 6 -2 7 -3 8 -3 9 5 10 2 14 -2 15 2 17 4 18 8
~leav 1 3 15 -2 16 5
~lebe 1 -2 3 -2 11 -2 17 -3 18 10
~lech 0 2 7 -2 9 3
~leck 7 -3 9 -2 14 7
~lect 1 2 2 -2 10 3 14 -5 18 8
~led> 0 -2 5 -2 7 2 9 -2 10 -2 12 -3 14 -4 16 16 18 -2
~leed 4 2 11 6 18 -4
~leep 8 3 17 -5 18 6
~leer 12 4 16 2 18 -4
~left 1 -8 3 -4 5 -2 6 -4 10 11 12 -7 14 -2 16 8 18 10
~leib 10 2 12 3 14 -2 18 2
~leic 4 -3 6 -4 7 2 14 6 18 3
~leid 6 -3 10 7 11 -2 16 -3 18 3
~leim 9 -2 12 -2 14 -2 16 13 18 -3
~leit 0 4 4 5 14 -2 18 -4
~lem> 14 10 16 -2
~lemm 5 -3 13 2 14 19 18 -9
~len> 4 2 6 -3 7 -3 8 -3 14 9 16 -5 17 2 18 5
~lent 5 5
~ler> 0 5 3 -2 4 -2 5 5 6 -3 7 9 9 -2 10 7 11 4 14 -7 15 -2 16 -2 17 -3 18 -5
~les> 1 3 2 -3 4 -2 7 2 8 -3 14 -9 15 4 16 13 17 -3 18 4
~let> 5 14 7 -5 9 9 14 -2 18 -8
~lett 4 2 7 7 14 -3 15 2 18 -3
~letz 1 -5 4 -4 14 8 18 8
~leuc 1 3 10 6 18 -3
~leut 18 3
~leva 10 -3 12 11 18 -4
~leve 7 9 8 2 9 3 14 4 15 -2 16 -2 18 -6
~lfe> 1 3 3 2 5 2 10 -3 17 -3 18 2
~lice 6 2 14 -2 18 4
~lich 1 3 2 2 5 -2 10 2 11 -2 14 -5 15 -2 16 3 17 2 18 3
~lick 0 -3 8 11 10 -2 12 3 13 8 14 -8
~lida 8 3 15 -3 18 5
~lieg 2 -2 5 -2 6 7 7 -2 9 -3 12 3 13 -4 14 -2 15 -2 16 25 17 -2 18 -10
~lien 1 -3 7 3 9 -8 14 -3 16 5 18 8
~lier 0 -5 4 -2 16 3 18 5
~lies 1 -2 4 2 6 -5 7 -2 8 2 14 8 15 -2 16 -3 17 -2 18 5
~lift 1 -2 2 -2 3 -2 4 -2 5 4 7 -2 8 -2 9 -2 10 -2 11 -2 12 22 15 -2 16 2 17 -2 18 -6
~lig> 0 3 9 -2 18 4
~ligh 1 -5 2 4 6 -2 7 -2 11 12 12 5 13 4 14 8 15 -2 16 -6 17 -2 18 -8
~like 6 -3 9 -4 10 2 12 3 14 2 15 -4 16 -3 18 8
~limm 14 3 18 3
~line 2 16 9 -2 10 -5 12 -2 13 2 14 2 15 -3
~ling 0 -2 1 2 2 2 4 3 5 -2 6 12 7 8 8 -2 9 -2 10 -2 11 -2 14 2 15 3 16 -5 18 -12
~link 0 2 1 -2 5 14 9 -3 10 4 11 -2 15 4 16 -3 17 -2 18 -5
~lish 6 2 9 -3 14 3 18 5
~list 4 9 14 2 18 -2
~lit> 6 7 7 -7 9 7 14 -2
~lite 6 5 11 2 14 -4 18 4
~litt 12 3 13 2
~litz 2 34 6 -4 7 -2 9 -2 14 -3 15 -3 16 -2 18 -13
~live 4 -2 5 3 6 -2 11 2 12 4 14 -2
~lkas 9 8 18 -2
~lkin 3 -2 7 -2 14 3
~lkon 5 -2 6 -6 14 9 18 8
~lks> 6 2 14 -2 18 2
~llap 6 3 14 2 18 -2
~llar 1 -5 4 4 7 -2 8 -2 9 -4 10 2 14 -4 16 3 18 12
~lle> 0 2 1 -2 7 -4 9 3 14 10 16 -5 18 4
~llec 1 3 9 3 10 -2 14 -4 16 -2 18 5
~lled 0 -2 5 -2 7 2 9 -2 10 -2 12 -3 14 -3 16 16 18 -4
~llei 9 -2 12 -2 14 -2 16 13 18 -3
~llen 1 -2 4 3 5 3 6 -3 7 -2 8 -2 9 -2 14 8 16 -5 18 2
~ller 0 3 3 -2 4 -2 6 -2 7 8 9 -2 10 6 11 -2 14 -4 17 -3
~lles 1 3 7 3 9 -3 10 -2 12 2 14 -4 18 10
~llin 4 8 7 2 9 8 14 -4 16 -2 17 4 18 -8
~llo> 0 2 4 -2 5 -2 12 3 16 -2 18 6
~llow 0 11 1 -4 7 -3 10 -2 13 2 17 4
~llra 1 6 14 -2
~lls> 0 -2 4 -3 6 -3 7 2 9 -5 11 2 15 -3 16 7 18 4
~llt> 2 -2 6 -3 9 6 10 -2 14 -5 16 2 17 2 18 9
~llte 16 2
~lly> 6 14 9 9 14 -15 16 -3 18 2
~lmas 13 4
~loat 7 2 16 6 18 -3
~lobb 3 2 6 -5 14 6
~loch 7 -7 9 2 14 24 18 -12
~lock 1 -2 4 -3 5 4 9 -3 10 -3 11 -2 14 2 15 25 16 -3 17 -2 18 -9
~lode 1 2 9 19 14 -6 18 -8
~lol> 8 2 16 4
~long 1 2 2 -2 6 -2 10 5 11 -2 14 -2 16 2 18 6
~lood 1 -3 4 2 9 3 10 2 16 -2
~look 2 -5 10 6 14 -5 18 12
~loor 3 -2 4 2 5 7 10 -4 12 3 14 2 15 5 16 -3 17 4 18 -9
~loos 2 2 6 -3 9 2 14 6 16 -2 18 -2
~lose 8 -5 9 -3 14 4 15 5 16 -5 17 4 18 -2
~losi 11 2 18 -3
~loss 8 7 9 -3 14 -6 15 9 16 -2 18 3
~lost 6 -3 9 -2 10 4 14 5 15 8 16 -2 18 -5
~lots 0 2 7 2 9 -2 14 -6 16 2 18 6
~lotz 1 3 18 4
~loud 8 -5 13 5 14 -2 17 15 18 -6
~love 3 -3 5 -3 12 -10 13 2 16 -3 18 19
~low> 0 10 2 -3 3 12 7 -4 11 -2 12 4 14 -4 15 -2 16 4 18 -12
~lowe 1 -3 7 -2 10 -3 12 -2 13 2 14 -3 16 14 17 4
~lowi 0 11 7 -3 9 -4 16 8 18 -3
~lowl 3 -2 13 4 18 3
~lpla 9 2 14 -3 16 4 18 2
~lrau 1 6 14 -2
~lrea 9 -2 12 -2 14 4
~lsch 9 -5 13 6 14 -3 15 5 16 8 18 -3
~lte> 2 7 6 2 7 -2 10 -6 16 5
~lted 3 2 5 18 6 3 14 -6 16 -2 18 -8
~lten 18 3
~lter 6 -2 9 -2 10 10 14 -2 16 -3 18 4
~ltes 7 -4 9 5 16 2
~luck 10 3 11 4 14 -2
~lue> 2 2 3 -9 4 8 10 -3 18 6
~luft 1 2 7 -2 11 3 13 2 18 -2
~lug> 2 2 9 4 10 4 13 -3 18 -2
~lump 6 2 16 -2
~lung 1 3 5 3 16 -3 18 5
~lur> 0 -2 2 12 9 -2 10 -2 15 3 17 -3 18 -2
~lush 7 -5 9 11 18 -2
~luss 7 -9 8 15 9 6 10 -2 14 -5 15 8 16 -3 18 -3
~lute 7 -6 9 13 16 -3 18 -2
~lve> 9 10 14 -2 18 -5
~lyin 2 2 4 8 6 -3 14 -5 16 11 18 -5
~mach 0 3 2 3 7 -2 9 -4 10 -2 12 -2 13 13 14 -3 15 2 16 -3 17 -2
~mage 7 -3 9 -3 11 2 14 2 18 5
~mahn 9 2 14 2 18 -3
~main 0 3 6 -2 7 17 8 6 9 5 11 -2 14 -6 16 -2 17 -2 18 -10
~make 0 3 12 6 13 -2 14 -5 15 13 17 -4 18 -4
~maki 4 2 8 -2 14 -2 15 2 18 4
~mal> 1 -3 7 -2 10 5 14 -3 15 5 16 -3 18 4
~mall 1 -4 13 2 14 6 18 3
~man> 1 5 3 4 6 -2 7 15 9 -4 10 5 12 -4 14 -5 16 -5 17 -3 18 -5
~mand 12 2 13 -4 16 3 18 9
~mann 10 3 12 -3 18 5
~many 2 3 16 -2 18 4
~mark 0 3 9 -3 10 -2 11 -2 14 3 18 8
~masc 7 2 13 9 18 -2
~matc 9 -2 14 -2 15 -2 16 -2 17 -2 18 14
~mati 14 3 18 4
~matt 1 2 8 -3 14 10 16 -5 18 3
~may> 1 -13 7 -2 14 11 18 9
~mber 5 -3 6 -3 9 -3 11 -2 15 -2 16 3 17 -2 18 11
~mble 6 -2 14 4 18 3
~mbli 6 2 14 5 18 -3
~mbul 18 4
~mebo 3 -2 4 3 6 -3 9 -2 12 -8 14 3 15 3 16 8
~med> 3 3 5 4 9 -2 14 12 16 -4 18 -6
~meet 1 3 14 -2 18 6
~mehr 0 -3 6 9 7 15 10 -2 14 -7 18 -3
~mein 3 5 8 4 9 -2 11 -2 12 3 14 -7 16 -2 17 4
~meld 0 -3 1 2 14 -6 15 8 18 3
~mell 0 7 1 2 9 -2 11 2 16 6 18 -6
~melt 7 -2 13 3
~memb 2 2 6 -2 13 2 14 -2 18 8
~men> 2 2 3 16 9 -2 10 -4 12 -3 14 3 15 -3 16 -5 17 -4
~mend 4 -4 5 -3 12 7 17 2 18 3
~meng 4 2 6 -3 16 2 18 4
~ment 0 -3 5 -2 7 3 8 2 9 3 12 2 14 3 16 -2 17 -2 18 2
~meon 2 -2 4 -3 9 -2 12 4 14 -2 15 7
~mer> 1 -3 2 -2 5 -2 7 2 9 -6 10 18 11 2 12 -2 13 -5 15 -6 16 7 17 -3 18 7
~mern 0 9 7 2 14 -2 18 -4
~merz 0 2
~mes> 6 -2 7 2 8 -3 11 12 14 -5 16 2 18 -4
~mess 6 -2 7 3 16 2
~met> 4 3 5 -3 10 3 12 -13 13 2 14 3 16 -4 18 11
~mete 0 7 2 -4 7 3 9 5 14 -2 16 -4 18 2
~meth 0 4 5 -4 9 -2 10 -2 11 -2 12 5 13 -2 14 -5 15 -2 16 2 17 12
~mgef 14 13 18 -7
~mich 3 10 5 5 8 -2 9 -2 10 -2 14 -5 15 14 16 -5 18 -8
~mier 2 -3 5 4 10 -5 12 -2 16 14 18 -3
~mili 1 -4 6 2 14 -6 16 -3 18 14
~min> 2 -2 3 -3 5 3 6 -2 9 3 10 -2 12 -3 14 -4 15 2 16 -3 18 11
~ming 1 4 3 2 4 4 5 3 7 11 9 -4 10 -2 12 -2 14 -2 15 -3 17 -2 18 -7
~mini 6 -2 16 2
~minu 5 2 7 -5 9 -6 15 2 16 -3 17 2 18 7
~mir> 0 2 1 -2 2 14 5 4 6 -2 9 -4 10 -6 11 -2 13 -8 14 -3 16 -3 17 -2 18 14
~mirr 2 -7 5 -6 10 7 12 10 14 -2 18 3
~misc 6 -2 9 21 14 -8 18 -6
~miss 6 9 8 -5 9 -2 10 -2 14 12 16 -5
~misu 12 2 18 5
~mit> 0 -3 1 3 3 2 7 2 8 7 9 2 11 -3 14 -6 18 7
~mitb 7 5 14 -2 18 4
~mitt 1 -4 6 2 7 -2 14 -3 16 -2 17 6 18 8
~mkas 2 -2 10 -8 14 -2 16 20 18 -3
~mlun 1 2 5 3 18 2
~mme> 1 -3 10 -2 11 3 18 4
~mmen 1 3 2 3 4 2 5 -2 6 -2 10 -2 12 3 14 3 15 -3 16 -5 18 3
~mmer 0 4 1 -3 2 -2 5 -2 7 2 8 -4 9 -4 10 13 11 2 12 -3 13 -2 14 3 15 -2 16 -7 17 3 18 4
~mmin 14 -4 16 5
~mmlu 1 2 5 3 18 2
~mmon 1 -3 8 -2 12 3 14 3 18 2
~mmt> 1 -2 2 5 5 3 6 -2 7 3 8 6 9 4 10 -5 11 -3 12 3 13 2 16 2 17 -3 18 -8
~mned 6 2 14 -2 18 2
~mobe 6 -2 7 -5 9 2 10 -2 14 -5 17 16 18 2
~mobi 18 2
~moch 11 2 18 3
~moke 1 -6 6 -2 7 -2 15 11 16 6 17 -2 18 3
~moki 1 2 12 -2 16 4
~mon> 1 -3 8 -2 12 3 14 3 18 2
~mona 14 -4 15 -2 16 7 18 4
~mond 4 -2 8 3 12 3 14 -2 15 -3 18 7
~mono 0 2
~mont 5 -3 6 -3 10 2 12 9 16 -2 17 -6 18 9
~more 2 2 5 -2 9 -2 16 -4 18 9
~morg 0 -2 2 -3 6 4 16 3 18 4
~morn 0 3 3 -3 6 2 7 -4 9 8 10 -2 14 -4 16 -2 18 3
~morr 16 -3 18 5
~mors 6 -9 14 17 16 -4
~mort 2 2
~most 11 10 18 -5
~moth 5 4 11 5 12 2 14 -2
~moul 14 12 16 -3 18 -6
~move 0 -3 5 2 18 2
~movi 3 -2 18 6
~mpan 2 -2 18 5
~mpe> 0 -2 1 4 2 7 9 2 10 2 12 -5 16 -2
~mped 1 2 14 -2 16 4
~mpel 9 -2 10 17 14 -11 16 5 17 2 18 -6
~mpfa 4 2 10 25 14 -3 18 -15
~mpfe 4 2 6 3 14 -3 18 5
~mpin 7 4 9 -2 16 -2 17 10 18 -5
~mple 6 2 7 3 18 2
~mpty 5 -3 9 6 12 3 18 -3
~much 1 5 6 3 8 -4 10 -2
~muhe 4 -2 18 5
~mull 1 6 9 -4 12 -2 14 -3 16 12 18 -3
~muss 5 -2 6 3 7 -2 9 8 10 -2 12 5 14 17 17 -2 18 -19
~mutl 2 4 4 3 5 -3 13 -2
~mzug 1 -3 10 2 18 3
~nabr 14 2
~nach 0 4 3 -3 4 -2 7 -4 9 5 10 -3 14 -2 15 -2 16 -2 17 16 18 -4
~nage 3 -7 17 14 18 -3
~nahm 11 2 14 -2 18 3
~nall 17 3
~nan> 7 -2 17 10 18 -4
~narz 9 2
~nass 9 2 14 2
~nate 14 -4 15 -2 16 7 18 4
~nau> 14 -2 18 7
~nce> 4 -2 6 4 7 5 8 -5 9 5 10 -3 12 2 14 8 15 -3 16 2 17 -2 18 -3
~nch> 6 3 10 -2 14 4 16 -3 18 4
~nche 1 -3 6 8 14 -11 16 13 18 -4
~ncil 6 2 9 -3 14 3 18 5
~ncre 6 -6 14 5 16 6
~ncy> 6 2 11 2 14 -3 18 5
~nday 4 -2 8 3 12 3 14 -2 15 -3 18 6
~nde> 1 3 6 5 10 2 14 -2 16 -3
~nded 2 -2 14 -2 17 2 18 5
~ndel 0 6
~ndem 6 2 14 -2 18 2
~nden 5 3 14 -2 17 10 18 -3
~nder 1 -3 5 -2 6 12 7 3 9 -6 11 -2 14 5 15 -3 16 -4 18 3
~ndes 11 2 14 -2 18 3
~ndic 9 5
~ndig 0 2 4 -2 10 -2 14 -2 18 8
~ndin 1 3 4 7 6 -2 12 6 14 -4 15 -3 16 -3 17 -4 18 8
~ndle 1 2 5 7 14 -4 18 2
~ndli 1 4 12 3 14 -2 17 5 18 -4
~ndlu 2 2 18 3
~ndly 5 5
~ndni 6 2 15 2 16 -2 18 3
~ndow 1 2 6 6 14 -2 16 2 17 2 18 -4
~ndry 13 16 14 -2 18 -7
~nds> 3 -2 7 2 9 3 10 2 14 -2 17 4 18 -2
~ndwe 0 -3 2 -3 10 3 16 7
~ndy> 16 -2 18 6
~near 2 -3 4 -6 14 5 18 7
~nebe 5 -3 7 -2 8 -3 14 6 17 7 18 -2
~nect 0 3 7 -3 11 -2 14 -3 18 7
~ned> 6 4 9 -4 10 -6 17 -2 18 9
~need 0 -3 2 -4 5 -2 6 2 7 -3 8 3 9 11 10 4 11 2 12 -2 13 -3 14 6 17 -3 18 -9
~nehm 16 -2 18 6
~neig 1 -6 4 -2 5 -4 6 -2 7 4 14 -2 15 -7 16 2 17 13 18 3
~nein 16 -2 18 8
~nell 6 -3 7 -2 10 4 13 2 15 -2 18 5
~nem> 0 11 7 -5 8 12 14 -9 16 -7 18 2
~nen> 3 -2 4 3 5 -2 6 -2 7 -5 9 6 10 9 12 5 14 -2 16 -2 17 -5 18 2
~nend 10 2 17 2 18 2
~ner> 11 9 14 -3 16 -2
~nes> 1 -6 2 -2 14 -2 15 2 16 12 18 -2
~nesd 6 3 14 -3 18 4
~net> 2 -6 6 5 10 7 18 -5
~nett 2 4 4 3 5 -3 13 -2
~neu> 16 -5 18 8
~neue 6 -2 14 -4 15 5 16 -3 18 14
~neve 1 -2 2 3 9 -4 10 -3 13 -2 14 16 15 5 16 -3 17 -2 18 -3
~new> 2 -5 5 -3 7 -3 10 7 12 -10 14 12 15 7 16 -4 18 2
~news 3 -2 14 3 18 12
~next 1 7 10 -2 14 -7 15 -2 16 2 18 5
~nfac 3 2 14 3 16 -2 18 4
~nfah 9 9 12 2 14 -2 16 -3
~nfal 14 -3 18 6
~nfeg 5 -2 18 6
~nfor 5 4 6 -2 12 -2 14 4 18 3
~ngab 17 2
~ngan 3 2 8 -5 14 6 16 3 17 -2 18 2
~nge> 1 10 2 -3 6 -2 7 -2 9 -5 11 -2 14 3 16 -3 18 8
~ngeb 6 -2 8 -4 14 5 18 3
~ngeh 0 -2 3 2 14 2 18 3
~ngel 2 3 9 -2 14 -3 15 10 18 -2
~ngen 5 3 6 -5 7 -3 10 3 11 9 14 -3 15 -3 16 2
~nger 3 9 4 -2 9 -2 10 7 12 -3 14 -3 15 5 18 -6
~nges 6 2 8 3 12 2 14 -4 15 -2 16 -3 18 9
~ngin 1 16 2 3 5 2 6 4 9 -2 10 -3 14 -5 16 -4 17 -4
~ngli 6 12 14 -4 16 -5
~ngs> 1 -2 2 -3 3 -2 6 -2 10 4 14 -7 17 10 18 7
~ngsk 2 3
~ngst 8 7 14 -3 16 -2
~ngt> 0 -2 5 -2 9 -2 10 -2 12 9 14 -6 16 2 18 5
~nhau 0 -2 1 12 6 -4 9 -2 16 5
~nice 6 3 9 3 14 -3 15 -2
~nich 2 -2 5 2 9 2 11 5 12 2 13 6 14 -4 15 -3 18 -2
~nie> 0 3 6 -3 7 -3 11 -2 16 2 18 3
~niem 9 -2 12 3 16 -2 18 3
~nife 3 5 13 3 14 -2 17 -3 18 2
~nige 6 -3 12 -2 14 3 16 3
~nigh 1 -5 2 -4 3 -2 5 -2 7 -3 9 4 10 16 11 -3 12 -2 13 -2 14 -7 15 -3 16 -3 17 28 18 -14
~nine 6 -2 16 2
~ning 0 4 1 -3 3 -2 5 2 6 9 9 2 10 3 11 -2 14 -4 15 -2 16 -7 17 3
~nis> 6 2 15 2 16 -2 18 3
~nish 10 2 14 6 18 -2
~nist 1 7 2 16 14 -5 15 3 18 -12
~nitt 14 7 16 6 18 -7
~njur 2 -2 4 4 6 -2 16 -3 17 2 18 3
~nke> 4 -2 5 12 6 -4 7 -2 8 -2 9 -3 10 3 11 -2 14 -7 15 -3 17 -2 18 16
~nkel 7 -2 10 27 14 -3 16 -2 18 -12
~nken 2 5 15 -4
~nkle 9 5 16 -5
~nkom 0 2 18 3
~nkos 5 -4 14 2 18 4
~nks> 0 2 1 -4 6 -2 10 -2 14 -2 15 -2 16 6 18 10
~nkt> 5 -3 6 7 10 2 11 -2 12 -2 15 3 16 3 17 -2 18 -4
~nkti 10 2 13 3 18 -2
~nlin 13 2 18 4
~nly> 2 -4 5 -3 6 6 7 -7 11 12 12 4 14 -2 18 -2
~nmal 1 -3 18 8
~nmen 8 2 14 -3 18 3
~nne> 7 -2 16 11 18 -4
~nnec 0 3 7 -3 11 -2 14 -3 18 7
~nnen 2 2 4 2 6 4 7 -2 9 18 13 -3 16 -7 18 -8
~nnin 0 6 2 2 14 -3 16 -4 17 7
~nnot 5 2 15 5 18 -3
~nnt> 1 12 5 -2 10 9 12 2 13 -3 14 -3 16 -3 18 -6
~nnte 6 2 10 4
~nob> 0 6 11 3 13 3 14 -2 18 -3
~nobo 5 2 6 -2 14 2
~noch 6 5 7 -2 9 -3 10 6 11 -2 12 -2 14 -5 15 -2 18 9
~nois 12 7 18 -5
~not> 0 -2 2 -3 4 8 7 -2 10 13 11 2 12 2 13 -4 14 -5 16 2 17 -2 18 -9
~noti 5 -3 7 3 12 -5 14 -2 15 2 18 9
~noug 8 17 14 -5 18 -6
~now> 2 -3 3 5 6 -2 7 -4 8 -5 9 5 10 2 14 -2 15 -2 18 8
~noxi 0 2
~nran 14 -5 17 2 18 5
~nres 13 4 18 2
~nruh 11 2 14 -2 18 3
~nsch 2 7 7 -8 9 3 10 -2 14 -7 15 5 16 -2 18 11
~nseh 7 -2 10 11 14 -2 18 -2
~nser 1 4 9 8 13 -3 14 -6 18 2
~nsge 3 -2 7 -2 14 3
~nsib 18 4
~nsid 5 -3 12 -2 13 2 14 -3 16 4 18 9
~nsiv 13 4 18 2
~nst> 1 -5 9 -2 16 4 18 7
~nsta 6 -2 7 4 9 -2 11 -2 13 3 14 -3 16 2 17 3
~nste 5 -2 9 3 16 4 18 2
~nstu 6 3 14 -2
~nsur 1 -4 7 4 12 2 16 2
~nswe 4 3 5 2 12 -3 16 -2 18 6
~ntag 3 -5 9 -2 12 2 16 -2 17 9 18 3
~ntai 7 17 9 11 14 -3 17 -2 18 -14
~nte> 6 2 10 3 14 10 16 -2 18 -4
~nted 7 2 10 -2 16 -4 18 4
~nten 6 -2 8 19 14 -3 15 -4 16 11 17 3 18 -15
~nter 0 -2 1 4 2 -2 5 2 7 8 9 -2 11 -2 14 -5 15 5 17 -2
~nth> 5 -4 6 -3 12 6 14 -2 15 -2 18 4
~nths 9 2 10 3 15 2
~ntil 7 4 9 -5 14 -2 17 4 18 4
~ntio 18 2
~ntis 4 2 9 -2 18 2
~ntme 0 -3 18 5
~nto> 1 -4 3 12 6 -3 7 4 8 7 9 -8 10 -2 14 2 16 2 18 -6
~ntra 6 8 8 -11 9 -2 10 -2 14 9 15 -2 16 5 17 -2 18 3
~ntry 14 -3 15 7
~nts> 0 2 6 2 7 -2 8 2 18 -2
~ntsc 18 6
~ntur 8 2 14 3 18 -2
~ntwo 7 2 14 4 16 -3 18 3
~nube 14 -3 18 6
~numb 9 -2 10 3 14 4
~numm 1 -3 14 9 16 -6 18 5
~nung 0 -2 8 6 9 2 11 6 14 -2 15 -2 16 -2 17 -2 18 -2
~nur> 0 -3 6 7 7 -4 10 -2 11 2 13 6 14 6 16 -4 17 3 18 -10
~nute 5 2 7 -5 9 -6 15 2 16 -3 17 2 18 7
~nwar 5 2 18 2
~nyon 3 -2 8 10 14 -5 15 -2 17 2 18 5
~nyth 3 3 8 -2 9 2 15 -2 16 4
~nze> 7 -2 9 -2 11 2 15 2 16 -2 18 2
~nzen 5 2 7 -2 9 6 13 3 14 -2
~nzer 6 -2 16 2 17 -7 18 11
~nzig 5 3
~oad> 0 2 4 4 6 7 7 2 9 -4 10 -2 14 9 17 -2 18 -7
~oard 5 -6 12 -5 14 4 18 12
~oat> 4 11 18 -5
~oati 7 2 16 6 18 -3
~obby 3 2 6 -5 14 6
~obel 6 -2 7 -5 9 2 10 -2 14 -5 17 16 18 2
~oben 6 3 14 -2 17 4 18 -2
~obil 18 2
~obod 5 2 6 -2 14 2
~obwo 9 2 14 2 18 -3
~och> 5 -2 6 5 7 5 9 -7 11 -2 13 -2 14 6 15 -2 16 7 17 -2
~oche 1 -2 5 -2 6 2 9 14 11 -2 15 -2 16 -2 17 -2
~ocht 3 4 11 2 18 3
~ock> 4 -3 5 -2 6 2 8 2 9 2 10 -2 12 2 14 -6 15 21 17 -2 18 -12
~ocke 1 -2 5 6 6 4 9 -2 10 7 11 -2 14 6 15 9 16 -4 18 -13
~ocki 9 -2 15 -3 18 10
~ocks 6 -2 8 -2 15 -2 18 7
~ode> 3 -2 8 -5 11 7 14 -2 17 2 18 5
~oded 1 2 7 6 9 8 16 -7 18 -6
~oden 1 3 9 -2 16 4
~ody> 4 2 5 2 6 -3 8 4 10 -2 12 -7 15 2 16 7
~oela 3 -4 6 3 16 -2 17 -2 18 4
~oes> 1 3 2 -2 3 -2 4 4 5 -2 6 -2 7 -2 8 -4 10 11 13 -7 14 -6 15 -4 16 -2 17 7 18 8
~oesn 1 -2 5 -3 8 3 9 2 11 -5 12 9 13 18 14 -4 15 4 16 -2 17 -2 18 -12
~ofa> 2 2 14 -3 16 7 18 -2
~off> 0 2 2 11 8 7 9 -4 12 -2 13 -4 14 3 15 -3 16 -5 17 4 18 -5
~offe 0 8 1 -5 5 -2 6 2 10 -2 12 -8 14 -3 16 2 18 8
~offi 0 3 10 -2 14 -2 18 11
~offn 0 -3 2 -3 10 2 15 4 16 7
~ofli 6 2 13 2 14 -2 18 4
~oft> 9 4
~ohen 9 2 14 2 18 -3
~ohl> 0 7 8 -4 10 2 15 -2 16 -2 18 3
~ohle 8 -4 9 -2 15 -2 18 8
~ohne 8 16 9 -3 12 2 14 -2 15 6 16 -2 18 -10
~ohnu 0 -2 1 2 4 2 8 8 9 -2 11 9 14 -6 15 -2 16 -3 18 -3
~ohr> 7 7 9 2 14 -4 18 -2
~ohrb 7 -8 9 -2 14 4 18 6
~ohre 6 11 9 3 10 4 11 -2 14 -4 17 -8 18 3
~oht> 3 12 14 -2 18 -3
~oil> 0 -3 7 -14 14 -6 16 19 17 2 18 8
~oile 0 2 1 -2 7 3 9 5 11 9 14 -2 15 -2 16 -2 18 -6
~oin> 0 3 9 4 18 -4
~oing 0 3 6 2 9 -2 10 -8 11 14 14 -2 15 -2 16 -2 17 -2 18 2
~oint 0 -3 18 5
~oise 12 7 18 -5
~okay 6 4 8 -4 14 4
~oke> 1 -6 3 2 9 -2 10 -2 13 -2 14 -3 15 8 16 5 17 -2 18 6
~oken 2 -3 4 3 5 3 8 -5 9 -2 10 2 12 -3 14 5 16 10 17 -2 18 -2
~oker 0 12 11 -2 13 2 17 -4 18 -2
~okin 1 2 9 -2 12 -2 16 12 18 -4
~oks> 2 -6 6 -3 10 9 14 -2 18 4
~old> 1 2 5 9 8 -2 9 3 10 -3 11 5 12 -3 18 -5
~olda 1 2 4 2 7 2 11 -2 17 -4 18 2
~oldi 1 -9 6 6 14 -2 18 8
~ole> 2 -3 4 -2 6 6 7 -2 14 19 16 -3 18 -10
~olen 14 -2 17 7
~olic 6 2 14 -2 18 4
~olid 8 3 15 -3 18 5
~olit 6 2 11 2 14 -3 18 5
~oll> 6 2 7 5 8 3 9 -5 10 2 15 -4 16 4
~olla 6 3 14 2 18 -2
~olle 1 2 3 -2 7 -2 9 3 10 -2 16 -5 18 10
~ollt 16 2
~olt> 5 8 6 2 8 -4 12 -2 14 11 15 -2 18 -5
~ome> 1 6 7 4 9 -2 10 2 12 5 14 -6 15 -2 16 -2 17 -2 18 5
~omeb 3 -2 4 3 6 -3 9 -2 12 -8 14 3 15 3 16 8
~omeo 2 -2 4 -3 9 -2 12 4 14 -2 15 7
~omes 1 -4 7 6 8 -3 11 4 14 -3 16 4 18 -2
~omet 0 4 5 -4 7 -3 10 -2 11 -2 12 5 13 -2 14 -5 15 -2 16 2 17 12
~omin 1 6 7 7 9 -4 14 4 15 -3 16 -2 18 -2
~omka 10 -8 14 -2 16 19 18 -3
~omme 2 4 5 -4 6 6 10 -3 11 5 12 4 14 -4 15 -3 16 -2
~ommo 1 -3 8 -2 12 3 14 3 18 2
~ommt 5 4 6 -2 7 6 8 7 9 3 10 -3 11 -2 12 4 13 -2 14 -7 15 -2 17 -3
~omor 16 -3 18 5
~ompa 2 -2 18 5
~ompl 6 3 7 3 14 -3
~omt> 0 3 18 -2
~onat 14 -4 15 -2 16 7 18 4
~onbr 1 2
~oncr 6 -6 14 5 16 6
~ond> 3 -2 4 7 10 -2 12 -2 13 2 14 -3 16 3 18 4
~onda 4 -2 8 3 12 3 14 -2 15 -3 18 7
~onde 6 2 14 -2 18 2
~one> 1 4 2 -4 3 4 4 -2 6 2 7 -2 8 4 9 -2 10 2 11 -2 14 -5 15 3 16 -4 18 5
~ones 6 -2 14 -3 16 15 18 -4
~ong> 2 -2 6 -3 7 -4 10 18 11 -3 12 3 15 -2 16 7 17 -2 18 -5
~onli 13 2 18 4
~only 2 -4 5 -3 6 6 7 -7 11 12 12 4 14 -2 18 -2
~onne 0 3 6 5 7 -4 9 -3 11 -2 14 -3 16 6 18 3
~onnt 3 -5 6 2 10 4 17 15 18 -6
~onox 0 2
~ons> 3 -2 6 -2 10 -3 12 3 14 -2 16 10
~onsi 13 4 14 -2 18 6
~onst 1 -2 3 2 9 -2 16 2 17 6 18 2
~ont> 5 -2 6 7 8 -6 9 -3 10 -3 13 2 14 9 15 -2 16 -2 17 6 18 -5
~onta 9 -2 12 2 17 -6 18 7
~onth 5 -3 6 -3 9 3 10 3 12 5 14 -2 18 3
~onto 6 -3 7 2 18 5
~onwa 5 2 18 2
~ony> 1 -3 5 7 6 -2 11 -2 14 -4 15 -3 16 5 18 8
~onze 6 -2 16 2 17 -7 18 11
~ood> 1 -2 3 -2 4 2 9 -4 10 -2 13 4 15 -2 17 -3 18 9
~oode 7 6 9 9 16 -7 18 -5
~oof> 4 -2 6 -5 11 -2 12 2 14 10 16 4
~ook> 1 -2 7 -3 8 -2 9 -2 10 -2 14 8 15 -2 17 -2 18 7
~ooke 0 11 11 -2 13 2 17 -4 18 -2
~ooks 2 -6 6 -3 10 9 14 -2 18 4
~ool> 3 2 9 2 14 -2 16 6 18 -2
~oom> 3 -3 6 -2 7 3 8 -4 9 -2 10 9 13 -7 14 9 17 -3 18 4
~oon> 9 3 12 3 18 2
~oor> 3 2 5 3 9 -3 10 -3 11 -2 14 11 15 -3 16 -3 17 4 18 -5
~oorb 2 6 9 -2 10 -2 14 3 15 13 16 -2 17 -2 18 -7
~oors 1 2 5 8 10 -2 12 2 14 -4 15 7 17 4 18 -10
~oose 2 2 6 -3 9 2 14 6 16 -2 18 -2
~oot> 6 11 7 21 10 -2 14 -6 16 -3 18 -13
~oote 6 3 16 -2 18 6
~ootp 6 7 14 -3
~ope> 7 -2 8 4 18 4
~open 5 -2 6 2 8 10 9 -2 12 2 14 5 15 -4 16 -6 17 -2 18 2
~oper 2 17 5 -3 8 -8 12 8 13 -9 14 5 18 -3
~opf> 6 -4 7 -7 9 7 10 3 14 4
~opfe 7 2 9 4 18 -2
~opft 7 -2 9 12 10 -2 11 2 14 -2 18 -5
~ophe 15 2 18 2
~ople 10 -3 12 3 14 5 15 -2 17 3
~oppe 2 -8 6 -3 10 12 14 -2 17 -3 18 9
~oppo 5 4 11 2 14 -2
~ops> 7 -4 9 4 11 5 12 3 13 2 18 -2
~orag 9 -2 16 3 18 4
~oran 1 17 16 -4 18 -6
~orau 4 -2 18 5
~orbe 2 4 6 4 9 -3 10 -2 14 -7 15 9 16 5 17 -2 18 -3
~orce 3 11 8 -2 14 -4
~orch 1 -10 10 10
~orda 6 14 14 -6 16 -2 18 -2
~orde 5 -2 6 -3 10 -4 12 6 16 9 18 -3
~ordn 4 -3 12 2
~ords 7 -2 14 4
~ore> 1 7 4 -3 5 -4 6 3 9 -2 10 -2 16 -8 18 12
~org> 14 4 18 4
~orge 0 -2 2 -3 6 4 16 2 17 2 18 4
~orgo 1 6 5 -2 7 -2 12 17 14 -2 16 -4 17 -2 18 -5
~ork> 5 -4 7 2 10 20 11 2 13 -8 14 -3 18 -2
~orki 10 5 14 -2 18 -3
~orks 6 -2 9 3 10 2 16 -2 17 -2 18 5
~orm> 7 2 9 2 14 -7 15 3 17 2 18 2
~orma 14 2 15 6 16 -2 18 2
~ormi 5 4 12 -2 14 2
~orne 4 -2 6 -2 14 3 18 5
~orni 0 3 3 -3 6 5 7 -4 9 8 10 -2 14 -5 16 -3 18 3
~orns 5 -2 18 5
~orpe 9 -2 11 5
~orri 1 4 7 -2 9 -2 14 -3 16 3 17 9 18 -5
~orro 3 -9 16 -3 18 15
~orry 9 -2 14 2 16 -2
~ors> 5 7 10 -2 11 2 12 2 14 -4 15 9 17 3 18 -12
~orsc 6 -9 14 17 16 -4
~orst 2 2 9 -2 14 -2 17 2 18 5
~ort> 2 2 6 5 7 3 9 -3 10 -2 11 -2 16 -4 18 10
~orte 9 -2 12 -2 14 5 16 -2
~orth 0 3 6 -3 7 -2 9 2 11 -2 16 2 18 3
~ose> 2 2 6 -3 8 -3 9 3 14 6 15 -2 16 -5 17 2 18 2
~osed 5 2
~oses 9 -2 15 10 18 -5
~osit 5 3 10 2 11 2 16 -2 17 -2
~oss> 0 7 2 -3 6 -3 7 -2 8 10 9 -4 10 3 12 2 14 8 15 12 16 -2 17 -2 18 -22
~osse 8 -4 15 -5 16 -3 18 14
~ossi 9 2 10 13 12 2 14 -3 18 -5
~ossw 2 -2 14 2 16 -2 18 2
~ost> 1 -4 2 -2 5 3 6 -4 10 4 14 11 15 6 16 -3 18 -5
~oste 5 -4 6 -3 14 7 18 3
~othe 2 -2 9 -2 11 3 15 -2 16 -2 17 3 18 5
~otho 4 -3 10 -2 14 23 18 -13
~otic 5 -3 7 3 12 -5 14 -2 15 2 18 9
~oto> 0 -2 9 -3 10 -2 14 -2 15 -2 16 -2 18 17
~otpa 6 7 14 -3
~ots> 3 2 9 -3 16 -3 18 9
~otte 2 -4 6 7 10 -2
~otzl 1 3 18 4
~oud> 13 6 17 8 18 -6
~oudl 8 -5 17 9
~ough 0 3 2 3 3 -2 7 8 8 11 9 -5 10 -3 11 -2 13 -3 16 -2 17 -2
~ould 1 -3 2 -3 4 -2 5 -4 6 2 7 -3 8 -2 10 5 11 -2 13 -2 14 13 16 -3 17 -3 18 9
~ounc 6 2 9 -3 14 3 18 5
~ound 2 -2 5 2 9 -2 10 3 12 -4 15 10 16 -2 17 2 18 -2
~ount 7 18 9 12 10 -2 11 -2 14 -4 15 -2 16 -2 17 -2 18 -7
~oupl 7 -3 10 2 13 2 16 3 18 4
~our> 1 -3 2 -2 3 3 5 3 6 -6 7 -4 8 -3 9 3 12 -2 14 3 15 -2 16 2 18 9
~ours 1 -3 4 -2 6 -7 14 -2 15 2 16 7 17 17 18 -3
~ourt 3 4 6 5 14 -4 16 -2 17 6 18 -6
~ous> 14 5 16 3 18 -4
~ouse 3 3 6 3 14 -4 16 -2 18 6
~out> 0 3 1 -4 5 7 6 6 9 -3 10 -2 11 5 12 2 14 -10 15 11 16 -3 18 -9
~outs 1 12 3 4 9 2 10 3 16 -4 18 -10
~ove> 0 -3 2 -2 3 -2 5 -4 6 8 7 2 9 -2 12 -4 13 7 14 -2 16 -5 17 6 18 4
~ovel 12 -2 14 -2 18 6
~oven 0 -2 2 15 4 -2 8 -2 10 -2 11 -2 13 6 14 -2 18 -4
~over 5 -3 6 15 7 2 9 -7 12 2 16 3 17 -2 18 -7
~ovin 3 -2 18 6
~owed 1 -3 7 -2 10 -2 13 2 17 5 18 3
~owel 7 5 9 -3
~ower 2 15 7 -9 9 11 14 -4 15 -2 16 12 18 -11
~owin 0 10 6 14 7 -4 9 -6 10 -2 14 4 16 6 17 -2 18 -11
~owly 3 -2 13 4 18 3
~own> 1 -3 2 16 3 2 5 -3 6 3 7 -3 9 2 10 -7 12 8 14 5 15 -2 16 -4 17 -2 18 -9
~owns 6 -2 7 4 14 -3 16 2 17 -2 18 5
~ows> 1 -2 7 -2 11 5 12 5 13 2 18 -3
~oxes 2 2 10 -2 14 -4 18 10
~oxid 0 2
~paar 7 3 9 -3
~pace 4 -3 16 -2 18 8
~pain 7 6 10 -2 14 2 16 -3 18 2
~pair 9 7 18 -5
~pake 1 2 10 -2 18 6
~pane 6 11 14 -8
~pann 6 3 12 4 18 3
~pany 2 -2 18 5
~pape 14 4 18 2
~parc 7 2 9 -2 10 -2 15 17 16 -3 18 -5
~pari 4 -3 9 2 14 3
~park 1 -5 5 -2 10 9 11 -2 12 -2 13 -2 14 2 15 -5 16 13 17 -3 18 -2
~parr 17 -5 18 9
~part 1 -2 3 -3 5 -2 7 2 8 2 9 -3 18 10
~pass 2 17 6 2 7 -2 9 2 12 3 13 -9 14 -5 16 -2
~pate 14 3 15 -3 18 4
~path 4 -4 6 2 9 5 16 3
~patu 2 3 7 -2 9 -2 18 5
~pave 6 3 9 2 14 4 18 -5
~pay> 6 -3 7 -2 12 2 14 2 16 5 18 2
~pays 7 -3 9 -3 11 2 14 2 18 5
~pazi 8 4 15 -2
~pboa 5 -4 16 2 18 6
~peak 15 10 18 -6
~pect 2 -3 4 2 9 -2 10 6 14 -5 18 5
~ped> 2 -12 4 3 6 -3 9 -2 10 12 11 -2 14 8 16 2 17 -3 18 2
~pel> 6 4 9 -2 10 17 14 -11 16 3 18 -6
~pen> 5 -2 6 3 8 8 9 -3 12 2 14 7 15 -4 16 -8 17 -2
~pene 5 2 6 3 9 -2 14 -5 18 10
~penh 0 -2 1 10 6 -4 9 -2 16 5
~pens 6 3 8 3 14 -3
~peop 10 -3 12 3 14 5 15 -2 17 3
~per> 2 24 5 -3 9 -3 10 -5 11 3 12 4 13 -8 16 -2 18 -3
~perm 11 3 16 2
~perr 9 -2 14 5 15 17 16 5 18 -17
~pers 4 2
~pes> 7 -2 9 16 17 -2 18 -6
~pete 2 2 14 5 18 -2
~pfan 4 2 10 25 14 -3 18 -15
~pfeh 4 2 6 3 14 -3 18 5
~pfen 6 4 7 2 9 4 18 -2
~pfla 6 -2 9 -3 14 11 16 -3 18 2
~pft> 7 -2 9 12 10 -2 11 2 14 -2 18 -5
~pfut 9 3
~phal 14 10 18 -4
~phe> 15 2 18 2
~phon 1 -3 10 7 12 -2 14 -3 15 5 16 -3
~phot 9 -2 14 -2 18 10
~piec 16 5 18 -2
~piel 14 6 16 3 17 6 18 -8
~piep 1 -2 13 4 15 3
~pige 14 -2 16 7 18 -3
~ping 0 2 6 6 7 5 8 2 11 -2 14 -8 17 7 18 -6
~pipe 0 8 7 3 9 11 10 -2 16 -2 17 -2 18 -8
~plac 2 -3 8 3 9 4
~plan 3 -2 6 4 7 -2 9 -4 14 5 17 2 18 4
~plas 6 -7 9 2 14 4 16 8 18 -3
~plat 3 -2 6 -2 9 9 10 -2 11 -2 15 -2 16 10 17 -2 18 -4
~play 1 -2 2 -4 4 -2 6 -2 7 -2 12 4 13 7 14 4 16 2 17 4 18 -4
~ple> 5 -2 7 -2 9 -2 11 -2 12 2 14 7 15 -2 16 2 18 3
~plea 2 -4 3 -2 4 -4 6 -2 7 -3 8 -3 9 5 10 2 14 -2 15 2 17 4 18 8
~plet 6 3 7 3 14 -3
~plie 0 -5 16 3 18 3
~plit 6 7 7 -7 9 7 14 -2 18 -2
~plot 1 3 18 4
~plug 2 2 9 4 10 4 13 -3 18 -2
~ply> 7 -4 9 3 18 7
~poin 0 -3 18 5
~pole 2 -4 6 7 10 2 18 -2
~poli 6 3 11 2 14 -4 18 8
~pond 4 17 10 -2 16 4 18 -9
~pons 3 -2 6 -2 13 3 14 -2 18 9
~popp 2 -16 10 18
~port 7 -2 9 -2 14 4 16 -2 18 4
~posi 5 3 10 2 11 2 16 -2 17 -2
~poss 9 3 12 3 18 2
~post 14 10 18 -3
~poth 4 -3 10 -2 14 23 18 -13
~pour 7 -16 17 3 18 11
~powe 2 19 14 -2 16 -2 18 -8
~ppe> 6 6 7 4 9 -2 16 -4
~pped 2 -13 4 4 6 -3 9 -2 10 12 11 -2 14 9 17 -3 18 3
~ppen 0 -2 1 9 6 3 9 -3 14 -4 15 -2 17 -2 18 6
~pper 2 10 6 -3 10 -6 14 9 18 -4
~ppin 6 9 7 3 9 3 14 -8 18 -2
~ppli 0 -5 16 3 18 3
~ppoi 0 -3 18 5
~ppos 5 4 11 2 14 -2
~ppt> 14 4 18 -2
~ppy> 2 3 18 3
~pram 3 -3 4 -2 6 11 8 -5 9 -2 10 -2 12 4 14 -5 15 6 16 -3 17 -2 18 5
~pray 7 -8 9 11 18 -2
~prea 7 4 9 -4
~prei 5 -4 7 5
~pres 5 9 6 -2 9 4 11 2 12 -5 18 -3
~pric 14 -2 16 -2 18 6
~prin 9 4 11 2 16 -4
~prit 7 -8 9 12
~prob 18 6
~proc 7 3 14 -2
~prop 2 13 5 -3 6 5 8 -8 10 -3 12 7 13 -8 14 4 18 -3
~prud 7 7 9 -5
~prun 6 3 10 -6 12 3 13 4 14 12 16 -5 18 -7
~psed 6 3 14 2 18 -2
~psta 3 4 7 2 9 -2 17 13 18 -10
~ptem 3 2 9 2 14 -2 16 6 18 -2
~pty> 5 -3 9 6 12 3 18 -3
~publ 6 2 9 -3 14 3 18 5
~pudd 14 -3 16 13 18 -6
~pule 1 4 7 2 9 -2
~pulk 9 8 18 -2
~pulm 13 4
~punk 1 3 7 3 14 -3 18 4
~push 8 25 14 -2 15 -5 16 -3 18 -8
~put> 4 -3 6 -3 7 -4 10 4 12 7 14 7 16 -2 18 -2
~putt 2 -4 6 -2 8 -2 9 4 14 2 15 -2 16 3 18 6
~putz 6 5 14 2 18 -2
~qual 1 2
~quea 14 13 17 -2 18 -3
~ques 9 3 16 2 18 -4
~rabb 0 3 10 -2 15 3 18 4
~race 1 -13 7 -2 17 3 18 14
~rack 1 3 2 -2 6 2 10 -2 14 7 15 7 16 -3 18 -8
~rad> 8 -5 9 -4 11 4 14 -3 15 5 16 4 18 5
~rade 3 2 11 2 18 4
~radi 0 -2 7 3 11 14 16 -4 18 -3
~radw 6 8 7 -3 9 6 14 -8 18 -2
~raff 14 -3 16 6 18 2
~rage 7 2 9 -3 10 2 15 -2 16 6 17 -2
~ragt 2 -5 9 -2 14 3 16 8 18 -2
~raht 2 -3 14 5
~rail 14 12 16 -2 18 -3
~rain 2 3 5 2 6 9 9 -3 10 -2 13 3 14 2 15 -3 16 2 18 -6
~ral> 6 2 7 3 9 -3 14 4 16 -2 18 -2
~rall 7 4 9 2 18 -5
~ram> 3 -3 4 -2 6 12 8 -5 12 5 14 -5 15 -2 16 -3 17 -2 18 11
~ramp 17 3
~ran> 6 3 13 2 14 -2 18 3
~ranc 1 -3 6 15 7 2 8 -9 9 -3 15 -2 16 11 17 -2 18 -3
~rand 1 7 14 -2 15 4 16 -2
~rang 0 3 1 13 3 10 8 -3 9 -2 10 -3 14 -2 15 4 16 -5 18 -6
~rank 9 -2 10 -2 13 5 16 7 18 6
~rann 10 6 18 -2
~rass 1 -2 9 2 10 -2 14 -2 16 5
~rate 9 13 14 2 16 -2 18 -3
~ratt 6 -3 7 -2 9 3 16 9 18 -3
~rau> 3 3 12 4 17 -3 18 -2
~rauc 0 -3 1 4 2 -2 7 7 9 -7 10 -3 11 5 14 -3 15 8 16 4 18 -4
~raum 1 5 10 5 11 -2 12 -5 16 3 18 -4
~raus 4 -2 8 7 9 -4 10 2 11 2 14 -5 18 5
~rbah 14 7 18 -3
~rbei 4 4 9 -3 10 -2 13 -4 14 -5 16 14 18 5
~rbel 2 6 14 -3 15 14 16 -2 18 -6
~rben 6 7 14 -5
~rbox 2 2 15 3
~rbru 7 -8 9 -2 14 4 18 6
~rbst 18 4
~rcel 7 2 9 -2 10 -2 15 17 16 -3 18 -5
~rch> 1 -10 2 2 6 3 10 8 14 -4 16 -2 18 10
~rchg 6 2 10 5 14 6 18 -6
~rcom 2 2 14 -3 15 8 18 -4
~rdac 6 14 14 -6 16 -2 18 -2
~rday 10 -3 14 2 15 2 18 3
~rde> 0 -3 3 5 6 -3 8 7 10 -2 14 7 15 -4 16 4 17 -2
~rdec 7 -2 16 13 18 -4
~rden 1 -3 5 -3 6 -3 7 -3 9 4 10 -2 14 17 16 3 17 10 18 -13
~rder 2 2 5 -2 12 6
~rdge 0 11 7 -2 12 4 18 -8
~rdnu 4 -3 12 2
~rdos 4 6 18 -2
~rds> 5 2 6 2 12 -3 14 7
~rdst 7 -2 14 4
~rea> 6 2 9 -3 14 3 18 5
~reac 5 17 8 3 14 -4 16 -3 18 -6
~read 5 -3 7 3 9 -5 10 -2 12 9 14 5 16 -2
~reag 10 5
~reak 3 15 5 -4 6 7 9 -2 10 -2 12 4 14 2 16 -2 18 -11
~real 2 2 6 -2 14 -2 16 -2 18 7
~ream 3 2 4 6 5 5 7 10 9 -3 10 -2 12 -3 14 -3 16 -2 17 -2 18 -5
~reat 1 5 4 6 11 -2 16 -2 17 -2 18 -2
~rebe 6 -2 16 2
~rech 9 3 15 8 16 -2
~reco 5 -3 12 9
~rect 6 -4 12 3 14 3 18 3
~red> 1 -3 2 -2 3 2 4 2 6 -3 12 2 13 2 18 3
~redi 6 3 18 3
~ree> 7 -2 9 -2 10 -5 14 5 15 -2 16 8 17 -2 18 6
~reed 16 2
~rees 14 -2 18 4
~reet 1 2 3 2 6 2 8 15 9 -2 10 2 14 -5 15 -5 18 -4
~refu 3 -6 4 -2 6 2 10 -2 12 3 18 10
~rega 12 -3 14 3
~rege 7 -2 9 9 16 -3
~regi 10 2 18 4
~regn 6 9 9 2 18 -6
~rehe 11 6 18 -5
~reht 0 14 13 -8 15 8 16 -2 18 -5
~rei> 5 3 10 -2
~reic 5 4 12 -3 18 7
~rein 0 2 8 3 12 -2 14 -2 18 2
~reis 2 -2 5 -4 6 9 7 4 12 -2 13 4 14 -6 18 -2
~reit 0 -3 3 4 9 2 16 2 17 -3 18 2
~rekt 1 4 5 3 14 -2 16 -2
~remb 6 -2 14 4 18 3
~reme 1 -4 2 2 6 -3 14 -2 16 2 18 8
~ren> 3 -3 4 -3 6 12 7 6 9 -2 10 -3 11 -2 16 -3
~renn 1 14 5 -2 10 7 11 13 13 -3 14 -3 16 -3 18 -13
~repa 4 -2 9 8 14 5 18 -7
~repl 2 -3 9 6 14 3 18 2
~repo 7 -2 9 -2 14 5 16 -2 18 4
~repp 0 -2 1 8 6 3 7 2 9 -3 14 -5 16 2
~rer> 9 10 14 -5 18 -3
~rere 6 13 14 -5 18 -3
~res> 1 3 5 7 9 -3 12 -5 15 -3 16 6 18 -2
~rese 4 -4 5 -3 12 5 18 5
~resh 9 -5 11 -6 16 2 18 12
~resi 16 2 18 3
~resp 4 15 10 -2 13 3 14 -2 16 -2 17 -2
~ress 5 8 6 -2 7 3 9 2 12 -5 15 -2 16 -2
~rest 10 10 13 -9 14 -2 16 5
~rete 6 -6 14 5 16 6
~rett 0 -3 1 -2 6 -2 9 -2 10 -2 14 12 16 6
~reue 16 -3 18 6
~reun 1 4 9 2 14 -2
~rew> 6 7 14 -4 16 5
~rfac 0 -3 6 -3 9 2 13 2 16 2
~rfal 3 2 6 2 7 5 9 -2 14 -4 18 4
~rflo 7 -2 9 -3 16 10 18 -2
~rflu 7 -6 9 13 16 -3
~rgab 0 3 14 -3 16 -2 18 2
~rge> 2 6 6 -2 9 2 10 -3 16 8 18 -4
~rgef 6 -2 14 2 16 3 18 -2
~rgen 0 -3 2 -2 5 -3 6 2 7 -2 9 2 16 2 18 5
~rges 3 -2 12 -9 17 3 18 13
~rgot 1 6 5 -2 7 -2 12 17 14 -2 16 -4 17 -2 18 -5
~rhah 7 4 9 -3
~rhan 2 2 18 3
~rhau 5 -3 12 6
~ric> 2 -2 10 7 11 3
~rice 14 -2 16 -2 18 6
~rich 1 -3 6 -3 7 -6 9 4 12 -2 14 26 16 -7 18 -2
~rici 10 -2 16 4 18 6
~rick 6 12 14 2 18 -5
~ridg 9 -2 13 7
~rido 1 4 7 -2 9 -2 14 -3 16 3 17 9 18 -5
~riec 0 6 2 2 7 -2 10 -2 13 5 18 -4
~rieg 1 2 7 2 11 -2 17 -3 18 2
~rien 5 5
~rier 4 -3 13 3 18 2
~ries 2 -4 6 7 10 -3 17 12 18 -6
~riff 3 4 5 4 12 -3
~righ 3 9 6 2 8 -3 9 -2 14 -3 16 -4 18 6
~rigk 1 -3 2 2 10 2 18 3
~rill 10 -2 14 -6 15 -2 16 2 17 2 18 12
~rin> 0 8 3 -2 4 -2 5 -2 12 5 17 3 18 -5
~ring 0 -2 2 -7 10 11 11 8 14 -3 15 4 16 -5 17 -2
~rink 7 -2 9 19 16 -5 18 -5
~rinn 2 3 4 3 5 -3 13 -2 16 -2
~rip> 6 -2 8 -2 14 20 16 -7 18 -5
~ripp 6 -2 7 3 9 4 14 4 16 -2 18 -3
~rips 7 -4 9 10 10 6 13 -3 18 -3
~risi 7 11 9 -7 14 -2 18 4
~riss 2 2 7 3 8 10 9 -2 10 -2 14 7 15 -3 16 -2 18 -7
~ritt 0 5 3 12 11 -2 13 4 14 -3 18 -9
~ritz 7 -8 9 12
~rive 6 -2 7 -10 9 -3 10 -2 12 -2 14 17 15 -3 18 12
~rked 1 -3 3 3 15 -5 16 -2 17 -2 18 9
~rker 0 -2 2 -3 9 -2 10 2 16 7 18 3
~rket 0 2 11 -2 14 4 18 3
~rkin 10 4 11 2 16 2 18 -2
~rkpl 6 -3 14 2 16 23 18 -17
~rks> 2 5 6 -2 9 2 15 -4 16 -3 17 -2 18 8
~rlag 14 3 15 -3 18 4
~rlau 1 -5 18 6
~rlet 4 -3 14 3 18 4
~rlic 3 -2 7 -2 10 2 14 4
~rly> 2 -2 4 -6 6 2 8 -5 12 2 14 6 16 3 18 7
~rma> 6 2 13 2 14 -2 18 4
~rmat 14 3 18 4
~rme> 0 2 11 6 18 -3
~rmie 5 4 12 -2 14 2
~rmin 2 -2 3 -3 6 -2 9 3 10 -2 14 -4 15 2 16 -3 18 11
~rmit 11 3 16 2
~rne> 10 13 14 -2 18 -5
~rned 4 2 7 2 9 -4 11 2 14 -3 15 2 16 -2 18 2
~rneh 16 -2 18 6
~rnen 4 -2 16 4
~rner 6 -2 14 4 16 -3 18 6
~rnin 0 2 1 -5 3 -3 6 2 7 -3 9 6 10 6 14 -4 16 -2 18 2
~rnme 8 2 14 -3 18 3
~rnst 5 -2 18 5
~road 0 2 4 4 6 7 7 2 9 -4 10 -2 14 9 17 -2 18 -7
~roch 1 -2 6 3 9 10 10 -4 14 2 15 -2 16 -4 17 -3
~rock 6 8 13 4 14 2 16 -3 18 -6
~roff 6 3 14 -2 15 5 18 -2
~rohe 9 2 14 2 18 -3
~rohr 9 4 10 4 18 2
~roht 3 12 14 -2 18 -3
~roke 1 -2 2 -3 4 3 5 3 7 2 8 -4 9 -3 10 2 12 -3 13 -2 14 5 15 -2 16 9 17 -2
~roll 8 4 15 -2 16 -2 17 -2 18 4
~rom> 2 2 6 -4 7 12 8 -3 9 -6 10 2 12 -3 14 7 15 -2 18 -2
~romk 10 -8 14 -2 16 19 18 -3
~romt 0 3 18 -2
~rong 1 -2 6 -2 7 -4 9 2 12 4 14 3 16 7
~ront 1 -2 5 -2 6 12 7 2 8 -5 9 -3 10 -2 16 3 17 9 18 -6
~roof 4 -2 6 -5 11 -2 12 2 14 10 16 4
~room 3 -3 6 -2 7 3 8 -4 9 -2 10 9 13 -7 14 9 17 -3 18 4
~root 6 4 14 8 16 -4 18 -3
~rop> 2 -2 6 10 14 -5 16 -4 17 2
~rope 2 17 5 -3 8 -8 12 8 13 -9 14 5 18 -3
~ropf 11 3
~roph 15 2 18 2
~ropp 2 -4 4 -2 18 8
~rops 7 -4 9 5 11 5
~ror> 2 -7 5 -6 10 7 12 10 14 -2 18 3
~ross 2 -3 5 2 10 15 15 -2 16 -4
~rot> 6 -4 14 -2 15 6 16 4 17 -5 18 7
~roth 2 -2 17 2 18 5
~rott 2 -4 6 7 10 -2 14 -2 18 5
~roug 2 5 7 10 9 -7 10 -2 11 -2 14 4 16 -4 18 3
~roun 5 3 6 -4 10 4 12 -4 14 4 15 4 18 -4
~rous 4 -2 14 5 16 3 18 -4
~row> 3 -9 16 -3 18 15
~rown 1 -2 2 5 7 -3 9 4
~rper 9 -2 11 5
~rpet 14 -2 16 3 17 3 18 -2
~rply 18 3
~rrac 1 -13 7 -2 17 3 18 14
~rrad 8 -5 9 -4 14 2 15 6 16 5
~rrei 2 -2 10 2 12 -2 14 -2 16 -2 18 7
~rren 6 2 9 -2 15 8 16 -2
~rres 6 2 14 -2 18 4
~rrid 1 4 7 -2 9 -2 14 -3 16 3 17 9 18 -5
~rrie 2 -4 6 7 10 -3 18 4
~rroh 7 2
~rror 2 -7 5 -6 10 7 12 10 14 -2 18 3
~rrot 17 -5 18 9
~rrow 3 -9 16 -3 18 15
~rrsp 1 4
~rrt> 14 3 15 18 18 -14
~rry> 0 2 5 2 8 5 12 -3 15 -3 16 2
~rsam 1 2 5 3 18 2
~rsch 6 -8 7 -2 9 3 14 15 16 -5
~rse> 5 -2 9 -2 16 -2 18 9
~rsic 1 -2 7 -4 14 -4 18 15
~rson 4 2
~rspa 2 3 7 -2 9 -2 18 5
~rspu 1 4
~rst> 0 -5 7 8 9 -2 11 -3 13 4 18 5
~rsta 9 -3 14 -3 16 -3 18 11
~rsto 6 8 9 13 14 -8 18 -5
~rstu 2 2 12 16 16 -4 18 -6
~rtag 3 2 9 -2 16 -2 17 -5 18 6
~rtai 1 17 14 7 16 -3 18 -8
~rte> 5 2 6 2 8 -2 16 -3 18 7
~rted 9 -2 14 5 16 -2
~rtei 2 2 18 3
~rtel 3 -2 17 4
~rten 1 -3 2 -2 9 7 15 2 17 2 18 -2
~rthd 2 3 18 3
~rthi 0 3 6 -3 7 -2 9 2 11 -2 16 2 18 3
~rtic 13 2 18 4
~rtig 5 5 18 2
~rton 1 5 2 -2 10 -6 16 12 18 -4
~rts> 12 7 14 -3 16 4 17 -3 18 2
~rtur 5 6 8 -5 14 3 18 -2
~rty> 0 2 1 -3 3 -3 13 4 14 6 16 -5 18 6
~rubb 1 2 6 -2 13 -2 16 11 18 -3
~ruch 0 -3 7 -8 9 -2 13 4 14 2 16 -3 18 11
~ruck 7 5 9 -8 11 -2 14 -6 15 -4 17 13 18 5
~rude 7 7 9 -5
~rufe 10 2 12 -3 14 -2
~ruft 5 2 15 4 18 -2
~ruh> 7 -2 10 3 12 -3 17 2
~ruhe 2 3 5 -4 10 -3 11 4 12 -3 17 12
~rum> 3 4 7 -4 9 3 10 -2 11 -2 16 14 17 -2 18 -6
~rumb 6 2 14 5 18 -3
~run> 0 2 9 7 12 3 17 2 18 -8
~rund 18 3
~rune 10 -6 14 13 18 -5
~rung 1 -3 6 -4 7 -4 9 -2 10 4 11 2 12 2 13 2 14 5 15 -2 16 -3 17 6
~runn 2 2 7 -2 9 16 10 -2 14 -4 15 -2 16 -3 17 6 18 -6
~runt 6 3 7 14 9 -3 14 -6
~rurt 2 2 18 3
~russ 1 4 9 2 14 -2
~rust 14 8 15 -3 18 -3
~rve> 0 -2 3 2 4 -2 6 -2 7 3 9 2 18 3
~rved 4 -4 18 6
~rvic 4 -2 11 2 12 4
~rvin 6 2 12 2 14 -3 15 -2 18 7
~rwag 8 -2 10 -2 12 4 18 7
~rwal 18 4
~rweh 18 4
~rwel 1 -7 2 -6 10 6 16 9
~rybo 5 4 12 -2 18 4
~ryer 2 -4 13 9
~ryon 3 -3 18 7
~ryth 1 10 4 -5 11 -2 18 5
~rywh 0 -2 4 3 16 8 18 -2
~rzel 6 3 14 6 16 -3 18 -3
~rzen 6 -3 14 4 16 -2 18 3
~rzge 6 3 14 -2
~rzim 14 2
~rzli 10 3 18 2
~rzt> 4 4 6 2 9 2 18 -4
~sabr 9 2 16 2
~sade 6 2 14 -2
~safe 18 4
~sage 6 -2 7 4 18 3
~said 6 -2 18 5
~same 9 3 18 3
~samm 2 -2 5 5 6 -3 7 -2 12 -2 14 -3 18 10
~sass 2 4 4 3 5 -3 13 -2
~sast 18 5
~satu 10 -3 14 2 15 2 18 3
~saw> 2 -3 4 -6 8 -5 12 -2 14 15 15 -2 18 5
~says 3 2 7 7 14 -4 17 -2
~sban 0 3 3 -4 17 -2 18 9
~sch> 6 -9 10 2 14 22 15 -2 16 -5 18 -3
~scha 2 6 4 -2 8 -3 9 -3 10 4 14 14 15 -2 16 -4 18 -2
~schb 7 -2 9 22 14 -8 18 -6
~sche 1 -2 4 2 5 3 6 3 7 5 8 2 9 -7 10 -2 12 -6 14 -7 15 5 16 -2 18 9
~schi 1 2 6 -5 9 2 10 -2 11 -2 13 6 14 5 15 3 16 6 17 -2 18 -6
~schk 5 2 7 -5 9 7 13 4 16 -2 18 -3
~schl 1 -2 2 2 3 -4 4 -2 5 -2 6 -2 7 -5 8 12 10 -3 11 -2 15 7 16 -5 17 7 18 -2
~schm 10 -5 11 -2 13 4 14 -3 16 13 18 -4
~schn 4 -2 6 -2 10 3 14 3 15 -2 16 11 18 -3
~scho 0 7 5 -3 7 4 9 -3 10 -2 12 4 14 -3 16 3 17 -2
~schr 3 2 4 -3 5 -2 9 -2 10 -3 13 4 15 -2 16 6 18 6
~scht 0 4 7 -2 9 8 10 3 12 3 15 2 17 -2 18 -10
~schu 5 2 7 -2 8 10 10 -2 12 -3 14 -8 18 10
~schw 0 3 1 4 4 2 6 -2 7 -2 8 -5 11 -2 14 15 16 -4 18 -6
~scre 3 2 4 6 5 5 6 7 10 -2 12 -3 14 -3 16 -2 18 -5
~sday 6 3 14 -4 18 7
~seco 3 -2 9 -2 13 3 14 -3 18 8
~sed> 6 12 14 -5 16 -2
~see> 1 6 2 9 9 -2 10 -5 14 -3 16 -4 18 4
~seen 13 2 18 5
~sees 3 -4 6 2 8 -6 14 14 15 -2 16 -2 17 -2 18 2
~sehe 7 -2 14 -3 18 11
~sehr 6 -5 10 -4 16 6 18 14
~sein 1 -3 5 -2 6 5 10 -3 12 6 13 2 14 -7 17 -5 18 9
~seit 4 -2 6 -3 9 2 11 -2 12 2 14 -3 15 -3 16 13 18 -2
~sel> 8 18 9 -2 14 -3 15 10 16 -2 18 -13
~selb 7 2 9 -3 18 5
~self 5 2 9 -2 14 -2 15 19 18 -11
~seme 7 6 9 3 12 3 14 4 15 -2 16 -2 18 -3
~sen> 5 -2 8 5 9 2 13 -5 14 -7 15 -5 16 2 18 13
~senk 2 -3 6 10 9 -2 10 2 14 3 16 -2 18 -2
~senr 14 -5 17 2 18 5
~sent 8 2 10 11 12 -2 14 -3 16 -2 17 2 18 -2
~sept 3 2 9 2 14 -2 16 6 18 -2
~ser> 0 -2 7 6 9 14 10 -2 11 9 14 -3 15 -2 16 -4 18 -12
~sera 7 -8 9 4 14 9 16 -2 18 6
~sere 9 9 14 -7 18 2
~serf 14 4
~serh 7 4 9 -3
~serr 7 2
~serv 4 -5 11 2 12 3 14 -2 18 6
~ses> 6 4 9 -3 15 9 18 -3
~seve 6 2 7 3 9 -3 14 4 16 -2 18 -2
~sewe 7 -2 9 18 14 -3 16 -2 18 -4
~sgan 6 4 8 3 14 -5 16 -2 18 2
~sgef 3 -2 7 -2 10 3 11 3
~sger 0 -3 7 -2 8 11 13 5 14 -2 15 -3 18 -3
~shak 12 11 17 2 18 -6
~shan 14 -2 15 2 16 -2 18 7
~shar 13 2 14 -2 18 6
~shba 7 -3 9 8
~she> 4 7 6 2 10 -3 14 -3 16 -4 17 -8 18 11
~shed 0 -2 8 2 9 -5 14 9 15 18 16 -3 18 -12
~sher 0 -5 9 -3 10 -4 13 16 15 11 16 -2 18 -9
~shes 2 -4 7 -3 8 8 9 2 10 4 11 2 13 3 14 -2 15 -5 18 -3
~shin 0 -2 1 3 2 4 7 6 9 -7 10 -2 13 6 18 -2
~shoc 2 3 18 3
~shoe 3 -4 6 2 10 -2 16 -4 17 -2 18 16
~shop 15 -2 17 2 18 4
~shou 9 2 10 -2 16 2 17 8
~show 7 -11 9 14 11 3 12 4 13 2 18 -4
~shut 5 12 8 4 16 -2 17 8 18 -11
~shwa 10 -3 13 12 18 -2
~sibl 9 2 12 3 18 5
~sich 0 5 1 -3 4 -2 5 -2 6 7 7 -4 9 3 10 2 11 2 14 4 15 -2 16 -3 18 -6
~sick 0 -2 1 -2
~side 1 5 3 4 6 -4 7 -7 9 9 12 -2 14 -4 15 -2 16 9 17 -2 18 -3
~sie> 0 6 4 4 10 -2 12 -2 14 -4 16 -3 17 -3 18 2
~sieh 1 15 16 -3 18 -7
~sign 4 -4 9 -2 10 8 14 16 15 -2 16 7 18 -13
~sin> 7 4 9 2
~sinc 4 -2 7 5 8 2 9 11 12 2 14 -7 18 -5
~sind 5 -3 7 -2 14 4 16 -3 18 10
~sing 0 7 5 6 6 -2 7 5 8 -4 9 -5 10 9 12 -5 13 -4 14 14 15 -3 16 -4 17 -5 18 -6
~sink 7 5
~sis> 4 2 14 -3 18 4
~sit> 9 2 10 3 15 2
~site 5 4 11 2 16 -2 18 5
~sitt 4 2 15 -4 18 5
~sive 13 4 18 2
~sket 7 -2 9 2 17 3
~skis 5 -5 13 2 14 -3 16 2 18 7
~slab 6 15 8 -2 14 5 16 -5 18 -7
~slam 5 3 15 -2 17 6 18 -3
~slan 6 -2 16 2 17 -7 18 11
~slat 6 5 14 5 18 -4
~slee 8 3 17 -5 18 6
~slei 0 2
~slip 4 9 6 -2 9 -4 14 -2 16 5 18 -3
~slow 2 -2 3 -2 10 3 12 3 13 3
~smal 1 -4 13 2 14 6 18 3
~smel 0 7 1 2 9 -2 11 2 16 6 18 -6
~smok 1 -4 6 -2 7 -2 9 -2 13 -2 15 11 16 8 17 -2 18 3
~snt> 1 -2 8 2 9 2 11 -4 12 6 13 18 14 -4 15 4 16 -2 17 -2 18 -12
~sock 1 -2 9 -2 10 13 18 -2
~sofa 2 2 14 -3 16 7 18 -2
~sold 1 -7 11 -2 17 -3 18 11
~soll 6 3 7 4 9 -3 10 3 14 2 15 -2 16 -3 18 3
~some 2 -2 5 -3 6 -3 7 -2 9 -3 10 -2 15 5 16 7 17 6
~son> 6 -8 11 3 18 6
~sons 1 -2 3 2 9 -2 16 3 18 6
~soon 9 3 12 3 14 -2 18 5
~sord 4 -3 12 2
~sorr 9 -2 14 2 16 -2
~soun 1 3 7 2 14 -3 15 10 18 -4
~spac 4 -3 16 -2 18 8
~span 6 3 12 4 18 3
~spar 2 8 15 -4
~spat 2 3 7 -2 9 -2 14 2 15 -3 18 8
~spaz 8 4 15 -2
~spea 15 10 18 -6
~spec 2 -3 10 9 14 -3
~sper 9 -2 14 5 15 17 16 5 18 -17
~spha 14 8
~spie 5 -5 10 -2 12 8 14 6 16 2 17 6 18 -9
~spin 0 9 14 -2 16 2 18 -4
~spla 2 -3 7 -3 9 2 12 4 13 8
~spli 6 7 7 -7 9 7 14 -2 18 -2
~spon 4 15 10 -2 13 3 14 -2 16 -2 17 -2
~spra 7 -8 9 11 18 -2
~spre 7 4 9 -4 15 9 18 -4
~spri 7 -8 9 14 11 2 14 -2 16 -3
~spro 7 3 14 -2
~spru 2 4 6 -4 7 6 9 -5 12 2 13 4 14 2 18 -2
~spul 1 3 7 2 9 3 13 4 14 -2 18 -3
~sque 14 13 17 -2 18 -3
~ssad 6 2 14 -2
~ssag 6 -2 7 4 18 3
~ssch 1 3 14 5 18 -2
~sse> 1 -2 2 2 6 2 7 -2 10 -2 14 6 16 -2 17 4
~ssed 6 12 14 -6
~ssel 8 16 9 -4 14 -3 15 9 16 -2 18 -8
~ssen 2 2 5 -2 6 2 8 5 9 2 11 -2 13 -4 14 -8 15 -5 18 12
~sser 7 3 9 17 10 -2 11 6 14 -2 15 -2 16 -4 17 -2 18 -8
~ssga 6 4 8 3 14 -5 16 -2 18 2
~ssib 9 3 12 3 18 2
~ssin 0 7 5 7 6 -3 7 -2 8 -5 10 11 12 -5 13 -4 14 16 15 -3 16 -4 18 -11
~sst> 1 9 2 11 5 -2 6 7 7 -2 8 -2 10 -3 11 3 12 2 13 -6 15 -2 16 -6 17 -2 18 -4
~sste 14 17 18 -10
~ssur 6 -2 9 4 11 2 18 -2
~ssve 6 2 15 2 16 -2 18 3
~sswa 2 -2 14 2 16 -2 18 2
~sswe 9 3
~stab 13 3 18 -2
~stad 3 -2 17 4
~staf 5 5
~stai 1 6 3 7 4 -3 5 -2 6 7 7 3 9 -4 11 -2 14 -10 15 -3 16 7 17 3 18 -7
~stal 15 2
~stan 4 -2 7 -2 10 -2 14 4 17 4 18 4
~star 2 -3 7 -3 11 -2 13 9 15 -3 17 3 18 5
~stat 0 -5 7 2 9 -3 11 7 15 -2 16 -2 18 4
~stay 5 9 10 4 11 2 14 -2 18 -5
~ste> 6 -3 7 -2 9 2 14 12 16 9 18 -12
~stec 1 -3 2 4 10 3 12 2 14 -2 16 -2 18 3
~sted 6 2 14 -2 18 4
~steh 1 2 7 3 9 2 10 -3 14 -6 15 -2 16 9 18 -2
~stei 1 7 5 -2 6 2 7 3 10 -2 14 9 17 -2 18 -6
~stel 1 -3 3 -2 6 3 9 -2 10 -2 14 12 16 -4 18 5
~sten 1 -3 2 19 5 -4 6 -3 10 -8 11 -2 13 -2 15 2 16 13 17 -2 18 -5
~step 6 -2 14 16 18 -8
~ster 1 4 2 10 6 2 9 -3 10 -2 11 -2 14 7 18 -10
~steu 2 -3 10 3 18 2
~stic 12 2 14 4 15 2 18 -3
~stif 14 -2 15 3
~stil 3 3 6 -3 7 -4 9 -2 10 -2 14 2 18 7
~stin 1 15 5 -3 9 4 10 -2 14 -3 16 9 18 -9
~stio 9 3 16 2 18 -4
~stna 11 2 14 -2 18 3
~stoc 6 4 7 -2 10 24 12 4 14 -6 16 -3 18 -15
~stoh 8 -4 9 -2 15 -2 18 8
~stol 6 -3 18 3
~ston 6 -3 16 14 18 -4
~stop 9 11 10 2 12 2 13 2 14 -4 17 -4 18 -2
~stor 1 9 6 12 7 3 10 -2 11 2 14 -15 17 6 18 -7
~stov 13 10 16 -2 18 -2
~stra 1 -2 3 7 6 2 8 -3 9 2 10 -2 14 -4 15 3 16 -2
~stre 3 2 6 2 7 6 8 14 9 -3 10 2 14 -5 15 -5 17 -2 18 -5
~stri 1 -3 6 -4 9 -2 11 -2 14 28 16 -2 18 -9
~stro 2 2 7 -2 8 2 11 -2 14 -4 16 19 18 -7
~stru 4 10 5 -2 6 2 14 -4 16 13 18 -12
~sts> 0 -2 1 -13 11 3 14 2 17 6 18 11
~stuc 5 4 6 4 10 -2 12 -3 13 2 16 -3 18 3
~stud 1 -3 13 2 14 -5 16 -2 18 11
~stuh 2 2 12 16 16 -4 18 -6
~stun 1 4 2 -2 4 8 5 2 9 -2 12 -2 14 -3 15 -2 17 9 18 -7
~stur 6 5 8 12 16 -5 17 -2 18 -3
~stwa 5 3 14 -2 18 3
~sude 11 2 14 -2 18 3
~sund 12 2 18 4
~supp 0 -4 7 -5 9 6 16 3 18 2
~sura 7 7 18 -3
~sure 6 -2 7 -2 9 3 11 2 16 2 18 -2
~susp 6 2 14 -2 18 4
~sver 6 2 9 -2 15 2 16 -2 18 3
~swal 2 -2 14 2 16 -2 18 2
~sweg 9 3
~swer 4 3 5 2 12 -3 16 -2 18 6
~szah 16 2 18 2
~tabl 2 6 4 2 10 -3 14 3 16 -2 18 -3
~tach 11 2 14 -2 18 4
~tack 2 -2 3 -4 4 -4 6 3 14 7 15 -3 17 -2 18 9
~tadt 3 -2 17 4
~taff 5 5
~tag> 0 7 5 2 9 -2 16 -3 18 2
~tage 5 7 7 -2 16 17 18 -15
~tagl 8 3 14 -2 18 2
~tags 3 -5 10 4 12 -2 17 14 18 -6
~tain 1 13 2 -2 7 12 9 8 10 -2 11 -2 15 -2 16 9 17 -3 18 -20
~tair 1 7 3 7 4 -3 5 -2 6 7 7 4 9 -4 10 2 11 -2 14 -8 15 -2 17 3 18 -6
~take 2 -2 4 2 9 2 10 -4 11 -3 13 9 14 7 15 -2 16 -6
~talk 14 -3 16 3 17 3
~tall 15 2
~tan> 2 2 7 2 9 -2 10 -2 14 4 18 2
~tand 4 -2 10 -2 14 4 18 6
~tank 0 -3 3 2 18 2
~tap> 2 4 7 -4 9 14 11 -2 13 -2 14 -2 18 -3
~taps 7 -2 9 2
~tare 6 -2 14 4 18 3
~tark 7 -3 9 2 14 3 16 -3 17 3
~tart 2 -4 13 13 14 -4 15 -2 16 4 17 3 18 -2
~tarv 6 2 12 2 14 -3 15 -2 18 7
~tast 7 -3 9 17 14 -2 16 -2 18 -6
~tati 0 -5 3 2 7 3 9 -2 18 6
~taus 7 -2 9 11 10 7 14 -3 18 -5
~taxe 8 2
~tays 10 5 11 2 14 -2
~tbew 11 2
~tbri 7 6 14 -2 18 3
~tch> 0 2 6 -2 7 -2 8 5 9 2 10 12 11 -2 12 -2 14 -3 15 -2 16 -8 17 6 18 -3
~tche 3 -2 5 -2 9 2 10 4 12 6 13 -2 14 -4 16 -2 17 -3
~tea> 4 2 8 -2 14 -2 15 2 18 4
~teck 1 -3 2 4 10 3 12 2 14 -2 16 -2 18 3
~tect 7 -2 15 8 18 -3
~ted> 0 -3 4 2 5 9 6 3 9 -2 10 -3 11 -2 13 -2 14 4 16 -8 17 -2 18 4
~tehe 17 2
~teht 1 3 7 3 9 2 10 -4 14 -6 15 -2 16 11 18 -2
~teig 1 10 7 6 14 -3 18 -7
~teil 2 2 18 3
~tein 5 -2 6 3 7 -2 14 13 17 -2
~tel> 3 -2 5 -6 12 16 17 3 18 -6
~tell 1 -3 3 -2 4 -2 5 -2 6 5 7 -2 9 -2 10 -2 14 10 15 -2 16 -5 18 9
~temb 3 2 9 2 14 -2 16 6 18 -2
~ten> 1 -5 2 6 3 -2 7 -4 8 4 10 -5 11 -2 12 -2 14 2 15 -2 16 9 18 3
~tena 14 2
~tens 1 -2 9 -2 14 -5 15 7 16 2 18 4
~tent 18 2
~tep> 6 -2 14 16 18 -8
~ter> 0 3 7 7 9 4 10 -2 13 -2 15 -2 16 -2 17 -2 18 2
~terb 2 2 15 3
~terc 2 2 14 -3 15 8 18 -4
~tere 5 3 12 -3 14 -2 17 2 18 4
~terg 0 2 4 2 14 -4
~terl 14 3 15 -3 18 4
~term 2 -2 3 -3 6 -2 9 3 10 -2 14 -4 15 2 16 -3 18 11
~tern 2 -4 10 8 14 -4 16 -2 18 5
~terr 1 -12 7 -2 15 9 17 2 18 8
~ters 6 -2 12 3 14 15 16 -5 18 -5
~tert 1 8 2 17 6 -2 9 -2 15 4 16 -3 18 -13
~tery 1 2 7 -2 15 8 18 -2
~tes> 2 3 6 3 7 -9 9 7 14 -4 16 3 17 3 18 3
~test 8 -2 9 3 10 -2 15 7 16 2 17 -2 18 -2
~tet> 7 -6 9 11 10 14 11 2 14 -11 16 -4 18 -4
~teue 2 -3 10 3 18 2
~than 1 -3 2 -2 4 2 5 -2 8 -3 10 -3 12 2 17 -2 18 12
~that 0 2 2 -2 3 -3 4 -4 7 -2 10 -3 11 -2 14 -5 16 6 18 9
~thda 2 3 18 3
~the> 13 -2 14 3 15 -2 16 2
~them 6 -2 9 -5 11 -5 17 2 18 12
~ther 4 3 5 3 6 -2 7 3 10 -5 11 3 12 -3 14 -3 15 -3 16 5
~they 3 2 6 3 8 -2 9 -2 10 4 14 -2 15 -2 16 -6 17 9
~thic 1 6 16 -2
~thin 0 3 1 5 2 -2 5 -2 6 -3 7 -2 8 -2 9 -2 10 -3 11 -3 12 3 13 -2 14 -5 15 -3 16 4 17 7 18 6
~this 0 2 5 11 7 -2 8 2 10 -3 11 -3 12 -5 14 3 16 -4 17 -2 18 5
~thol 4 -3 10 -2 14 23 18 -13
~thou 0 4 3 -2 8 2 13 -2 14 -2 16 2
~thre 14 -4 16 6 17 -2 18 11
~thro 1 -3 2 4 4 6 6 -3 7 8 9 -6 10 7 11 -2 13 -7 14 3 16 -2 17 -2
~ths> 9 2 10 3 15 2
~tice 5 -3 7 3 12 -5 14 -2 15 2 18 9
~tick 12 2 14 5 15 2 18 -3
~ticl 13 2 18 4
~tief 6 -3 7 28 9 -2 10 -2 16 2 18 -18
~tiff 14 -2 15 3
~tig> 5 3 7 -2 14 4 16 -6 18 5
~tigt 18 3
~til> 7 4 9 -5 14 -2 17 4 18 4
~tile 1 2 6 -12 10 -2 14 18
~till 3 3 6 -3 7 -4 9 -2 10 -2 14 2 18 7
~time 6 -2 10 3 11 -2 14 -4 15 -2 17 2 18 12
~ting 1 12 2 -2 3 12 5 -3 6 -3 7 6 8 -2 9 -5 10 -4 11 4 12 -2 13 -2 14 -3 15 4 17 13 18 -24
~tink 5 -3 9 5 14 -2 16 12 18 -4
~tion 0 -2 2 4 6 -2 7 -2 10 3 11 -2 15 -2 16 -2 18 5
~tisc 14 11 18 -6
~tist 4 2 9 -2 18 2
~tle> 10 7 12 3
~tlic 2 3 4 3 5 -3 13 -2 18 7
~tly> 11 2 18 4
~tmen 0 -3 8 2 18 5
~tnah 11 2 14 -2 18 3
~toch 3 5
~tock 6 4 7 -2 10 24 12 4 14 -6 16 -3 18 -15
~tohl 8 -4 9 -2 15 -2 18 8
~toil 5 2 9 10 14 -2 18 -3
~told 5 2 9 2 14 2 18 -3
~tomo 16 -3 18 5
~ton> 1 4 6 2 10 -7 12 4 14 3 16 -4
~tone 6 -3 16 14 18 -4
~tonn 7 -2 9 -2 16 12 18 -4
~tons 2 -2 10 -3 12 4 16 6
~too> 11 4 14 -2 18 2
~top> 1 2 6 -2 7 -2 9 5 14 -3 15 11 16 -2 18 -5
~topf 6 -4 9 13 14 2 18 -5
~topp 9 -2 10 4 14 -2 17 -4 18 5
~tops 12 3 13 3
~tor> 9 -2 10 -4 11 9 12 7 14 6 15 2 16 -5 18 -5
~tora 9 -2 16 3 18 4
~torb 6 7 14 -5
~tore 1 14 18 -7
~torm 6 2 7 5 9 3 14 -8
~tors 11 4 15 4 18 -3
~tort 6 10 14 -8
~tos> 1 -3 6 4 7 -2 9 3 14 -3 16 -4 18 9
~tove 13 10 16 -2 18 -2
~towe 7 5 9 -3
~toy> 4 -2 6 -9 18 9
~tpat 6 7 14 -3
~tpun 1 3 7 3 14 -3 18 4
~trac 18 2
~traf 10 2 14 -2 18 4
~trai 5 5 18 2
~tran 3 7 6 7 8 -12 9 -2 10 5 14 6 15 -2 16 3 17 -3 18 -2
~trap 7 -2 9 2
~tras 2 2 6 2 9 3 10 -2 14 -3 18 4
~trea 7 11 14 -2 18 -2
~tree 3 2 6 3 8 12 9 -2 14 2 15 -4 17 -2 18 -2
~trem 6 -2 14 4 18 3
~trep 0 -2 1 8 6 3 7 2 9 -3 14 -5 16 2
~tric 0 -2 1 -3 2 -2 6 -3 7 -2 9 -3 10 3 14 23 15 -2 18 -4
~trif 5 4 12 -3 18 3
~trip 6 -3 8 -2 10 5 13 -3 14 24 16 -8 18 -7
~trom 0 2 2 3 6 -2 9 -3 10 2 11 -2 14 -3 16 16 18 -7
~tron 7 -2 9 3 16 8 18 -4
~trop 7 -2 11 2 18 2
~try> 14 -3 18 4
~tsch 7 2 9 3 12 3 16 -3
~tsid 1 12 3 4 9 2 10 3 16 -4 18 -10
~tspl 18 3
~ttac 2 -2 3 -4 4 -4 6 3 14 6 15 -3 17 -2 18 11
~tte> 0 5 1 -2 2 2 4 -2 5 -2 6 -4 7 2 8 -3 9 -2 10 -2 11 8 12 -2 15 2 16 4 17 -2
~tten 0 -5 2 -5 3 -2 6 2 13 2 14 9 16 6
~tter 5 -2 6 -2 7 -4 9 10 10 -3 11 -2 14 7 15 6 16 -2 17 -2
~ttin 1 7 3 6 5 -2 9 -2 10 -2 11 -2 15 -4 16 7 17 -3
~ttle 8 -5 10 5 12 2 14 -11 16 15
~tton 10 -5 12 9
~ttwo 6 2 7 -2 10 -2 12 2 14 -2 18 10
~tuck 5 4 6 4 10 -2 12 -3 13 2 16 -3 18 3
~tudi 1 -3 13 2 14 -5 16 -2 18 11
~tuhl 2 2 12 16 16 -4 18 -6
~tund 1 4 5 3 9 -2 14 -2 15 -2 17 10 18 -3
~tung 0 3 1 2 4 8 7 -5 9 5 11 -2 12 -3 14 -2 16 -2 17 -3
~tur> 3 6 5 4 6 -2 8 9 9 -2 10 -2 14 8 16 -4 17 -2 18 -9
~turd 10 -3 14 2 15 2 18 3
~ture 3 -3 10 -2 14 -6 16 5 17 8 18 7
~turm 6 7 14 -5 16 -2
~turn 1 -2 2 5 4 2 7 9 9 -5 10 -6 13 2 14 -4 16 -2 18 2
~turz 6 3 10 2 14 4 16 -2 18 -3
~twag 5 3 14 -2 18 3
~twas 7 5 10 -2 15 7 16 -2 18 -2
~twee 5 12 9 -2 10 -2 14 4 18 -5
~twic 5 -2 9 -2 11 2 12 3 14 4 16 -2 17 2 18 -2
~two> 2 -2 3 24 5 2 6 -3 7 -3 10 -2 11 -2 14 -2 15 -2 16 -3 18 -3
~twoc 6 2 7 -2 10 -2 12 2 14 -2 18 10
~twor 7 2 14 4 16 -3 18 3
~tze> 9 2 12 5
~tzen 7 -2 9 4 14 2
~tzli 1 3 18 4
~tzsc 6 -3 10 7 13 2 16 3
~tzt> 2 24 4 -3 6 -4 9 2 10 -4 14 2 15 -2 16 -4 17 -2 18 -3
~tzte 1 -5 9 -2 14 6 18 7
~ualm 1 2
~ubbi 6 -2 16 11 18 -3
~ube> 6 2 14 2 18 -2
~uber 2 -2 6 11 7 -2 9 6 12 -2 14 -4 16 -3 17 2 18 -2
~ubli 6 2 9 -3 14 3 18 5
~ubt> 1 -5 15 2 17 2 18 3
~uch> 0 -4 1 5 7 -4 8 -2 12 -2 13 2 15 -2 16 2 17 -2 18 11
~uche 1 4 4 2 9 -3 10 -3 14 -4 15 2 18 3
~uchm 14 -2 15 11 16 -2 18 -3
~ucht 2 -2 7 12 9 -8 10 4 11 6 14 2 15 -2 18 -6
~uck> 5 4 6 3 10 -2 12 -3 15 -3 16 -4 18 10
~ucke 7 7 9 -5 11 3 12 2 16 -2 18 -2
~uckr 18 6
~uckt 2 2 9 -2 10 2 14 -2 17 18 18 -12
~uckw 10 3 18 2
~uddl 14 -3 16 13 18 -6
~udel 7 7 9 -5
~uden 11 2 14 -2 18 3
~udiu 1 -3 13 2 14 -5 16 -2 18 11
~udly 8 -5 17 9
~ueak 14 13 17 -2 18 -3
~uen> 16 -3 18 7
~uer> 1 -3 14 -2 16 -2 18 8
~uern 2 -3 10 3 18 2
~uert 5 2 7 -4 8 2 9 2 14 -3 16 2 18 5
~uerw 16 5
~uest 1 -13 9 2 14 -2 17 6 18 10
~ufen 7 3 13 -2 14 -3 15 11 18 -3
~ufge 0 12 8 6 12 9 13 -7 14 -6 15 2 16 -5 18 -2
~uft> 9 7 11 3 14 -3 16 3 18 -6
~ufzu 4 -2 5 -2 9 -2 12 16 14 -4 18 -2
~uge> 4 -3 11 -2 14 17 17 2 18 -12
~ugen 1 15 10 -2 16 -4 17 6 18 -8
~ugh> 0 4 1 -2 2 4 3 -2 7 8 8 11 9 -5 10 -3 11 -2 13 -3 16 -2 17 -2
~ught 1 15 12 2 14 -2 17 -2 18 -4
~uhe> 4 -2 12 -2 14 -3 16 -3 17 4 18 14
~uhen 2 4 12 -2 14 -2 18 3
~uher 5 -5 10 -2 11 4 16 2 18 6
~uhl> 2 2 12 16 16 -4 18 -6
~uhls 13 6 16 9 18 -6
~uhr> 3 2 8 -2 9 11 16 -5 18 4
~uild 0 9 1 -3 6 -4 7 -3 8 9 14 -7 16 6 17 4 18 -4
~ulan 18 4
~ulb> 2 -13 10 16
~uld> 1 -4 2 -3 4 -2 5 -4 6 2 7 -3 8 -2 10 5 11 -2 13 -2 14 14 16 -3 17 -3 18 9
~ule> 5 3 7 3 9 -4 12 -3 18 6
~uler 1 4
~ulka 9 8 18 -2
~ulki 3 -2 7 -2 14 3
~ull> 1 11 2 -2 3 -3 6 -2 9 -4 10 -2 11 -3 14 12 15 -2 16 4 17 9 18 -13
~ulle 9 -2 12 -2 16 8
~ullr 1 6 16 -4
~ully 9 11 14 -5 18 -2
~ulma 13 4
~ult> 1 3 9 2 11 3 15 -2 18 -2
~umbe 5 -3 9 -5 10 2 14 3 18 8
~umbl 6 2 14 5 18 -3
~ume> 14 -2 16 2 17 13 18 -10
~umge 14 17 16 -2 18 -9
~umme 0 8 1 -3 10 -2 14 7 16 -6 18 2
~ummt 2 14 10 -2 13 4 14 -3 15 3 16 -4 18 -6
~ump> 6 2 16 -2
~umpe 9 2 14 -2 16 9 18 -3
~ums> 1 2 10 24 11 -2 14 -5 15 -8 17 -3 18 -2
~umzu 1 -3 10 2 18 2
~unci 6 2 9 -3 14 3 18 5
~und> 2 8 6 3 7 4 8 -2 9 -3 10 -3 11 -2 14 -2 16 2 18 -5
~unde 2 -3 6 9 7 5 9 -8 11 7 14 -7 15 -3 16 6 17 6 18 -7
~undi 9 4 15 -3 18 2
~undl 1 4 9 2 14 -2
~undr 13 16 14 -2 18 -7
~unds 7 2
~uned 10 -6 14 13 18 -5
~unev 14 19 16 -3 18 -6
~ung> 0 -2 4 2 6 -2 7 -2 9 -2 10 5 11 9 12 -2 13 2 14 -2 15 -4 16 -4 18 2
~unge 7 -9 10 2 11 -2 12 3 14 2 16 -2 18 9
~ungs 2 2 8 6 14 -2 16 -2
~unke 2 7 7 -2 10 25 12 -2 14 -3 15 -4 16 -2 18 -13
~unkt 1 2 2 2 7 2 13 2 14 -3 18 3
~unne 7 -2 9 23 14 -2 18 -10
~unni 2 2 14 -3 16 -2 17 7
~unre 13 4 18 2
~unru 11 2 14 -2 18 3
~uns> 5 3 6 3 7 7 9 3 10 -3 11 -2 12 -4 14 -7 15 -2 16 6 17 10 18 -12
~unsc 10 3 18 2
~unse 1 4 9 8 13 -3 14 -6 18 2
~unta 7 18 9 12 10 -2 14 -3 16 -2 17 -2 18 -12
~unte 1 3 7 12 8 11 10 -4 11 -2 14 -6 15 -4 16 -2 18 -4
~unti 2 -6 6 -2 10 7 17 5 18 5
~untr 14 -2 18 4
~upbo 5 -4 16 2 18 6
~uple 7 -3 10 2 13 2 16 3 18 4
~uppl 0 -4 7 -5 9 6 16 3 18 2
~upst 3 4 7 2 9 -2 17 13 18 -10
~uran 7 7 18 -3
~urch 6 4 9 -2 10 3 14 2 16 -3 18 3
~urda 10 -3 14 2 15 2 18 3
~urde 0 -3 3 4 5 -3 6 -3 8 6 10 -2 13 -2 14 7 15 -4 16 3 17 -2
~ure> 6 -2 8 2 9 3 10 -2 11 2 14 -7 16 4 18 6
~ured 1 -3 2 -2 4 4 6 -2 7 -2 18 5
~urge 0 -3 5 -2 7 -2 9 2 12 2 15 3 17 2 18 2
~urin 17 -8 18 7
~urla 18 4
~urm> 6 7 14 -5 16 -2
~urn> 2 5 7 9 9 -3 10 -5
~urne 4 2 7 2 9 -4 11 2 14 -3 15 2 16 -2 18 2
~urni 1 -7 10 8 14 -6 16 3 18 8
~uro> 5 -5 11 3 12 -3 18 6
~urry 5 3 8 2 12 -3 16 3
~urs> 1 -3 4 -2 6 -7 14 -2 15 2 16 7 17 17 18 -3
~urse 14 -2 18 3
~urst 7 9 9 -2 11 -3 18 -2
~urt> 3 3 4 -4 14 3 18 5
~urta 1 17 14 7 16 -3 18 -8
~urte 2 2 18 3
~urts 14 2 15 2
~uruc 16 3
~urve 0 -2 3 2 4 -2 6 -2 7 3 9 2 18 3
~urz> 2 2 4 3 7 2 9 -2 10 5 16 -2
~urze 6 4 10 2 14 4 16 -3 18 -3
~urzg 6 3 14 -2
~urzt 6 2
~usam 5 2 6 -3 14 -2 18 10
~usba 0 3 3 -4 17 -2 18 9
~usch 9 9 10 6 14 -4 15 2 16 2 18 -8
~use> 3 3 5 -4 8 -2 10 5 12 -2 13 -3 14 -3 16 -4 18 13
~usge 8 9 10 2 11 3 14 -4 15 13 16 -2 18 -14
~ush> 7 -3 8 17 9 7 10 -2 14 -5 18 -8
~usha 14 -2 15 2 16 -2 18 7
~ushe 7 -3 8 9 9 2 14 3 15 -5 18 -3
~ushi 7 7 9 -4
~usla 6 -2 16 2 17 -7 18 11
~usor 4 -3 12 2
~uspe 14 -2 18 4
~uss> 2 2 7 -10 9 17 10 -2 12 3 15 -2 16 -4 18 2
~usse 1 3 5 -2 6 3 7 -2 8 12 9 2 12 4 14 -5 15 7 18 -15
~ussg 6 4 8 3 14 -5 16 -2 18 2
~usst 14 17 18 -10
~ussw 9 3
~ust> 4 2 6 9 8 2 10 -2 11 2 15 -4 16 -4 18 -4
~usta 0 2 9 -2 14 7 16 -2
~uste 14 9 18 -6
~ustu 6 -2 8 11 10 -2 14 3 16 -3 17 -2
~utch 0 3 10 -2 15 3 18 4
~ute> 5 -4 6 -4 7 -2 11 2 12 -3 14 -3 16 9 17 4
~uten 0 7 5 5 6 4 7 2 9 -2 12 -3 16 -3 18 -4
~utes 7 -8 9 -4 16 -2 17 3 18 10
~utet 7 -6 9 13 16 -3 18 -2
~utli 2 3 4 3 5 -3 13 -2
~uto> 9 -2 15 -2 16 -2 18 8
~utos 1 -3 6 4 7 -2 9 3 14 -3 16 -4 18 9
~utsi 1 12 3 4 9 2 10 3 16 -4 18 -10
~utt> 8 -2 9 4 10 2 14 2 15 -2 18 5
~utte 2 -4 14 16 16 6 18 -9
~utti 9 -2 16 14 18 -5
~utto 10 -5 12 9
~utz> 6 5 14 2 18 -2
~utze 9 2 12 7 16 -2 18 -3
~uzzi 6 -2 7 3 9 -2 10 -2 14 -2 16 -2 17 15
~valv 9 10 14 -2 18 -5
~vanc 18 2
~vato 10 -3 12 11 18 -4
~ved> 4 -3 5 4 6 -2 12 -4 16 2 18 6
~vel> 7 9 9 -9 15 -2 16 15 18 -6
~vely 12 -2 14 -2 18 6
~veme 6 3 9 2 14 4 18 -5
~ven> 0 -2 2 14 8 -2 10 -3 11 -2 13 2 14 13 16 -3 18 -8
~veni 1 3 5 4 6 -3 7 5 14 -2 16 -2 17 2 18 -4
~vent 7 5 9 -5 11 2
~ver> 1 -2 2 3 5 -2 6 16 7 -4 9 -7 10 -3 13 -2 14 5 15 2 17 -2 18 3
~vera 6 2 7 3 9 -3 14 4 16 -2 18 -2
~verb 9 -3 14 -2 15 9 18 2
~verd 4 3 6 -4 14 -6 15 7 16 15 18 -7
~vere 7 3 8 2 9 -3 13 5 14 -2
~verf 7 -2 9 -3 16 10 18 -2
~verh 2 2 5 -3 6 -3 10 7 12 5 14 -2
~verl 4 -3 14 3 15 3
~vern 8 2 14 -3 18 3
~verr 1 2 10 2 16 -2
~vers 0 -4 2 2 5 2 7 -5 9 6 10 -2 13 3 14 -3 16 -3 18 10
~veru 2 2 18 3
~verw 18 4
~very 1 3 3 -4 4 -2 8 -2 10 -3 11 -2 13 4 15 -3 17 9 18 4
~ves> 2 2 5 3 8 3 9 3 11 2 14 -6 15 -2 16 3
~vice 4 -2 11 2 12 4
~viel 1 2 3 -2 7 2 10 -2 11 -2 14 -3 16 -3 17 -3 18 11
~vier 3 -2 6 -3 14 2 17 4
~ving 1 2 2 5 10 -3 14 2 15 -3 16 -3 18 7
~voll 16 6 17 2 18 -4
~vom> 1 -3 6 16 7 -4 9 -2 10 7 14 -4 16 -3 18 2
~von> 4 3 6 3 7 3 9 -2 14 -6 16 8 17 2 18 -4
~vor> 1 10 3 -2 4 -2 7 -4 9 7 14 9 16 -2 17 -2 18 -6
~vora 4 -2 18 5
~vorb 8 2 9 -3 15 -2 16 9 18 2
~vord 6 14 14 -6 16 -2 18 -2
~vorg 3 -2 17 4
~vors 2 2 9 -2 14 -2 17 2 18 5
~wach 2 2 7 -4 9 7 14 -8 16 4 17 2 18 3
~wack 6 -5 9 18 14 5 16 -2 18 -8
~wage 6 -2 7 2 8 -2 9 -4 10 -2 12 3 14 -2 16 18 18 -5
~wait 6 6 12 2 14 -4 18 2
~walk 1 -2 5 2 6 -2 7 3 8 11 14 -5 16 9 17 -2 18 -7
~wall 1 4 2 2 6 -3 9 -2 10 -3 14 14 16 9 17 -2 18 -10
~walt 9 -2 14 6 15 -2 16 -2 18 3
~wand 3 -2 6 6 7 9 9 -2 10 -2 14 7 16 -4 17 3 18 -10
~wann 5 -3 11 3 12 3 14 -2 18 3
~want 0 2 5 -3 8 2 9 3 12 -5 14 -2 16 -2 18 7
~war> 1 -7 5 2 9 -2 10 -2 12 -2 14 -4 16 -3 17 -2 18 20
~ward 5 2 6 2 8 -4 10 -2 14 11 18 -3
~warm 9 -16 10 -2 11 25 13 4 14 -2
~waru 7 -4 8 2 9 3 14 -2 16 3 18 3
~warz 1 8 6 -2 9 -2 14 12 16 -3 18 -7
~was> 4 3 8 -2 10 -7 11 -3 12 3 13 -2 14 -4 16 4 18 9
~wasc 7 3 13 8 16 -2 18 -4
~wash 0 -2 1 3 2 3 7 -2 9 3 10 -3 13 12 14 -2 18 -4
~wass 7 3 9 17 10 -2 11 7 14 -2 15 -2 16 -4 17 -2 18 -7
~wate 7 8 9 14 10 -2 11 6 12 -2 14 -5 15 -2 16 -4 18 -6
~way> 1 -3 2 3 5 -3 6 15 9 -6 10 -4 11 -2 14 3 16 -4 17 -2 18 6
~weap 3 -2 6 -2 16 2 18 4
~weat 12 -2 14 -2 18 6
~webs 17 2 18 4
~wed> 1 -3 7 -2 10 7 13 2 14 -2 17 4 18 -3
~wedn 6 3 14 -3 18 4
~week 1 -2 8 2 10 -2 11 -2 12 -2 16 2 17 4 18 2
~ween 5 12 9 -2 10 -2 14 4 18 -5
~weg> 6 3 7 -7 8 -3 9 9 10 -2 16 3 17 -2 18 3
~wegt 18 3
~wehr 18 4
~wei> 5 7 7 -6 9 2 14 4 18 -5
~weis 18 5
~weit 0 2 9 -3 14 -5 15 3 16 5
~welc 9 -2 16 2 18 8
~well 1 -7 2 -5 4 8 5 2 10 5 12 -2 14 -2 16 7
~wemm 9 5 18 -2
~wenn 0 2 1 -3 2 9 18 3
~went 1 16 2 6 10 -8 14 -2 16 -3
~wer> 1 -2 2 10 4 4 5 -2 6 -2 7 -8 8 -5 9 17 10 -2 11 -2 12 -2 13 -3 15 -2 16 6 17 -3 18 -3
~werd 6 -2 7 -3 9 7 14 21 16 -2 17 12 18 -24
~were 1 -2 5 5 6 -2 7 2 9 -2 10 -2 18 11
~werk 0 -3 2 -3 10 2 16 12 18 -3
~wet> 7 -2 9 -3 14 26 18 -13
~wful 18 2
~what 9 -2 15 -2 16 2 18 8
~when 1 -2 2 3 4 -5 6 -2 9 2 10 5 12 5 13 -4 14 3 15 8 17 -2 18 -6
~wher 0 -2 2 -2 4 2 6 6 7 -3 9 4 14 -5 16 5 18 6
~whic 1 2 2 -2 6 -3 10 8 11 3 13 -3
~whil 6 3 7 -2 9 -3 14 3
~who> 0 -3 1 -7 7 -3 18 16
~whol 9 3 16 -2 18 2
~why> 2 -3 11 -2 18 10
~wice 5 -2 9 -2 11 2 12 4 14 4 17 2 18 -2
~wie> 0 25 13 -8 16 -10
~wied 0 2 2 2 6 -3 7 -2 8 -2 9 -2 12 2 14 -3 18 13
~wier 1 -3 2 2 10 2 18 3
~wies 7 -4 9 8 14 -2 16 19 18 -14
~wife 0 2 1 -2 3 3 4 10 18 -5
~will 2 -4 4 -4 8 3 9 3 12 3 14 -3 15 -2 16 3 17 -5 18 8
~wind 0 3 6 10 14 -3 18 -5
~wing 0 10 6 14 7 -4 9 -6 10 -2 14 4 16 6 17 -2 18 -11
~wint 1 -2 7 -2 14 6
~winz 15 2 18 2
~wir> 4 2 6 -2 12 2 16 -2 18 4
~wird 0 -2 3 -2 6 -2 7 11 10 -3 11 -5 13 3 15 -2 16 -4 17 5 18 7
~wire 2 5 14 2 18 -2
~wiri 2 -3 10 21 14 -2 18 -10
~wisc 1 -2 5 7 16 -3 18 4
~with 0 -4 3 -2 4 -2 5 -3 6 -4 7 -4 10 4 12 4 16 -2 17 8 18 6
~wlan 6 -3 16 2 18 5
~wly> 3 -2 13 4 18 3
~wnst 6 -2 7 4 14 -3 16 2 17 -2 18 5
~woch 1 -2 2 -2 5 -2 7 -2 9 5 10 2 12 3 14 -4 18 4
~wohl 0 7 8 -4 10 2 15 -2 16 -2 18 3
~wohn 0 -2 8 7 11 12 14 -5 15 -2 16 -3 17 -2 18 -4
~woke 6 2 12 2 14 -3 15 -2 18 7
~woll 16 2
~wont 4 2 8 -3 13 4 14 13 16 -4 18 -5
~work 5 -4 6 -2 9 4 10 19 13 -6 16 -3 17 -2
~wort 7 2 14 4 16 -3 18 3
~woul 1 -2 7 -2 10 2 12 2 15 -2 16 -2 18 9
~wron 6 -2 7 -2 12 5 14 4 18 2
~wuns 10 3 18 2
~wurd 0 -3 3 4 5 -3 6 -3 8 6 10 -2 13 -2 14 7 15 -4 16 3 17 -2
~wurz 6 3 14 6 16 -3 18 -3
~www> 14 4 18 4
~xact 18 8
~xamp 14 4 18 4
~xcel 5 5
~xes> 8 2 10 -2 14 -4 18 11
~xpec 4 2 14 -3 15 2 18 5
~xplo 1 5 18 -4
~yard 2 14 3 2 7 13 10 -8 11 -2 14 -4 15 -2 16 -4 17 16 18 -18
~ybod 1 3 5 4 8 10 12 -3 14 -9 18 2
~ycli 4 9 14 2 18 -2
~year 3 -2 4 -2 7 -5 9 -3 10 -2 12 2 14 5 18 7
~yell 0 14 1 -2 7 -2 9 -2 18 -2
~yer> 2 -4 13 9
~yes> 0 4 1 17 9 -2 10 -2 13 -2 14 -3 16 -4
~yet> 3 3 8 -2 14 3 18 2
~ying 3 8 4 7 6 -3 8 -6 9 -2 14 -6 15 6 16 9 17 -2 18 -8
~yone 3 -4 8 9 10 -2 14 -6 15 -2 18 10
~you> 2 7 3 -2 5 -3 7 -11 9 -2 12 4 15 -2 16 -4 17 -2 18 15
~your 1 -4 2 -2 6 -2 9 -2 10 2 11 2 14 -3 16 3 17 2 18 6
~ythi 1 8 3 2 4 -5 8 -2 10 -2 15 -2 16 3 17 -2 18 5
~ywhe 0 -2 4 3 16 8 18 -2
~zahl 0 3 1 -4 7 -4 10 4 14 -3 18 9
~zahn 9 2
~zard 8 -2 14 13 16 -4 18 -2
~zaun 2 -4 7 -2 9 4 14 6
~zehn 6 -3 7 5 9 -2 14 3
~zeig 5 -6 11 5 12 6 13 4 18 -3
~zeit 1 6 4 2 7 4 11 -2 14 -3 17 -4 18 5
~zelt 6 6 14 -4 16 -2
~zen> 6 -2 7 -3 9 6 11 -2 13 2 16 -3 18 3
~zern 6 -2 16 2 17 -7 18 11
~zers 6 10 14 -8
~zgef 6 3 14 -2
~zieg 6 20 14 -6 18 -9
~zieh 0 2 9 -2 13 3 14 -2 16 2 18 -2
~zier 8 4 15 -2
~zig> 5 3 14 -3
~zimm 6 3 8 -5 11 4 14 7 16 -2
~zing 6 -2 7 3 9 -2 10 -2 11 4 14 -2 15 -2 16 -2 17 15 18 -3
~zisc 0 5 18 -3
~zkor 9 -2 11 5
~zlic 1 2 10 3 14 -2 18 6
~zsch 6 -3 10 7 13 2 16 2
~zten 1 -5 14 2 18 7
~zufa 9 -2 18 4
~zug> 1 -2 4 -2 5 -2 12 17 14 -3
~zugs 7 2 10 6 12 -6
~zum> 7 2 13 -2 16 -3 18 6
~zund 0 -3 11 18 13 9 14 -2 16 -2 18 -12
~zung 11 16 14 -4
~zur> 16 -2 18 5
~zuru 16 3
~zusa 5 2 6 -3 14 -2 18 10
~zust 0 2 9 -2 14 6 16 -2
~zwei 5 7 7 -6 14 2 15 3 16 2 18 -7
~zwis 1 -2 5 7 16 -5 18 5
~zzin 6 -2 7 3 9 -2 10 -2 14 -2 16 -2 17 15
~абер 4 3 6 2 13 2 14 -2 15 -2 16 -2 18 3
~абки 9 5 18 -2
~абус 12 4 15 2 16 -2
~абут 14 -2 16 7 18 -2
~ава> 7 -6 9 10 18 -2
~аваж 6 -5 10 6 14 7 18 -4
~авал 5 2 6 12 10 -5 14 -5 16 -2 18 5
~авар 6 -2 7 4 9 8 11 -2 14 5 16 -3 18 -4
~авес 2 6 14 2 15 -2 17 -2 18 2
~авжд 4 3 6 2 13 2 14 -2 15 -2 16 -2 18 3
~авил 9 -3 16 3 18 5
~авка 14 6 17 3 18 -4
~ався 4 13 6 2 9 4 14 -8 15 4 18 -7
~авто 0 2 4 -3 5 -2 11 -2 16 -3 18 9
~автр 10 -2 14 -2 16 -2 18 8
~агат 7 -4 9 -5 11 -3 12 2 14 8 16 3 18 4
~агаю 10 2 15 3
~агин 14 -2 16 3 18 3
~агою 12 4 14 -3
~агро 13 2 17 2 18 2
~адат 5 3 7 -3 9 -4 16 -2 18 9
~адаю 6 9 14 2 16 -6
~адає 5 -2 6 5 10 10 12 4 14 -5 18 -6
~адні 7 3 9 -3 16 -2 18 4
~адут 7 -6 9 15 11 -2 18 -2
~ажки 2 2 10 2 14 -2 17 3 18 2
~азд> 14 4 16 -2
~азда 9 3 14 -2 16 2
~азов 13 3 18 3
~азом 0 3 5 2 6 2 14 -3
~азон 3 -8 6 -8 10 2 14 9 16 4 17 -3 18 8
~азу> 3 2 9 4 18 -3
~азці 4 3 15 2 18 3
~аида 14 -3 16 -4 18 9
~аион 9 -3 16 3 18 4
~аиті 7 3 9 -3 16 -2 18 4
~акли 3 -5 6 -2 18 5
~аков 4 13 7 4 9 4 14 -2 18 -11
~акон 6 -10 9 -2 14 -3 16 11 18 6
~акри 1 2 4 -2 8 -2 9 2 14 4 18 2
~аку> 14 4 18 3
~ала> 1 -5 2 2 4 8 6 -2 8 2 9 -2 14 -4 16 2 18 7
~алас 10 4 13 4 14 -4
~алат 7 3 14 -2 18 4
~алах 2 3
~але> 7 -2 10 2 11 2
~алег 9 3 14 -2 16 2
~ален 9 4 11 8 12 3 14 -2 16 -2 18 -7
~али> 3 8 4 -2 5 -2 6 -2 7 -10 8 4 9 -5 15 5 16 14 18 -4
~алив 1 -3 2 3 6 2 7 4 16 3 18 -3
~алис 6 -2 14 -3 16 -2 17 2 18 8
~алит 6 12 7 -3 9 4 14 -5 16 -2
~алка 2 8 13 -4 16 8 18 -6
~алки 13 2 14 -2 16 6 18 -2
~алко 1 2 4 10 14 -2 16 3
~ало> 5 -3 7 12 9 -7 10 -3 12 12 14 -6 16 -2 18 2
~алос 1 -3 7 -4 18 12
~альн 2 12 6 -2 10 -4 13 2 14 4 18 -7
~альт 6 -3 14 8 18 -2
~алюв 5 -5 12 14 14 -6 16 21 18 -14
~алюж 7 -3 9 5
~алює 11 7 12 -2 13 2 18 -3
~алі> 2 -2 7 -2 11 -2 14 2 18 9
~аліз 6 10 7 4 9 2 14 -3 15 -2 16 -2 17 4 18 -5
~ама> 6 -11 16 13
~амав 9 6 12 2 14 -5 15 5 18 -2
~амал 8 7 10 3 13 4 14 -6 18 -2
~аман 14 12 16 -3 18 -3
~аме> 5 5 7 2 9 -2 10 -2 11 2 16 -2 18 7
~амер 6 -3 13 4 15 5 18 -2
~ами> 3 -5 5 13 7 14 9 -5 10 -2 12 3 13 -2 14 -5 15 -2 16 -3 18 -2
~амик 2 2 8 8 14 -4
~амкн 8 4 18 -2
~амо> 5 -3 12 2 18 6
~амок 5 2 8 6 14 -6 15 9 16 -2
~ампа 10 11 12 -4 18 -2
~ампо 10 10 18 -4
~амін 0 2 7 2 9 2 10 2 11 -2 12 3 18 -5
~ана> 7 -4 9 5 14 24 16 -3 18 -13
~анал 7 5 9 3 16 -2 18 -2
~анг> 7 3 9 -3
~ане> 10 2 15 3
~анку 3 -3 14 -2 17 16 18 -5
~ання 2 2 7 -2 9 4 10 2 14 -3
~анні 7 -4 9 7 14 4 18 -5
~ано> 0 14 4 3 9 3 11 -9 13 4 16 -3 18 -4
~анов 0 -4 13 2 16 2 17 2 18 3
~анує 9 -2 14 2
~анці 0 2 10 -2 12 2 14 -6 18 12
~анчи 14 -3 16 -4 18 9
~аняю 13 2 17 2 18 2
~ані> 1 3 4 -3 8 4 14 3 16 -4 18 5
~анія 12 2 14 -2 18 4
~апад 5 -2 10 10 12 4 18 -6
~апал 11 7 12 -2 13 2 18 -3
~апах 0 -2 9 4 14 -3 16 6 18 -2
~апис 7 2 9 -3 15 3 16 -3 18 4
~апто 2 2 14 2 18 2
~апіз 0 3 11 -2 14 2 16 -3 18 4
~араз 14 4 16 -2
~аран 10 2 15 3
~арах 7 -3 9 -7 13 2 15 2 17 2 18 8
~арб> 4 3 15 2 18 3
~арба 14 6 16 -2
~арбо 6 3
~арбу 14 16 18 -7
~арея 11 5 17 -2
~ареі 11 3
~ари> 4 2 9 -2 10 -2 18 3
~арко 4 -3 9 2 14 -3 18 9
~арод 2 7 17 -2
~аром 6 -2 14 8 18 -2
~арти 0 6 7 -2 8 8 9 5 10 -2 11 -7 14 -7 15 3
~аряч 3 -2 9 7 11 12 13 -2 14 -2 16 -2 18 -5
~арі> 5 -3 8 -2 9 2 10 2 18 4
~аріи 6 -2 9 2 14 6 16 -3
~арія 7 3
~асад 6 -9 14 4 16 12 18 -3
~асил 3 -5 6 -2 18 6
~аска 14 8 18 3
~асну 2 2 10 2 14 -2 17 3 18 2
~асти 0 2 6 -5 7 -2 9 7 14 2 18 -2
~астр 5 8 18 -5
~астя 18 6
~асуд 3 -5 6 -2 18 6
~асфа 6 -3 14 8 18 -2
~ась> 9 8 10 3 13 3 16 -2 18 -9
~ася> 1 3 4 2 13 -2 14 2 15 -2 16 -3 18 7
~ата> 1 5 14 -2 18 4
~атал 7 3 14 -2 18 4
~атар 11 7 15 3 17 -2 18 -2
~ати> 1 4 7 -2 8 -2 9 4 15 -3 16 -3 18 4
~атис 0 -3 5 5 16 -5 18 8
~атки 14 -2 16 3
~ато> 7 -4 9 -5 11 -3 12 2 14 8 16 3 18 4
~аток 6 3
~атол 18 3
~атоп 14 2
~атор 10 -4 13 4
~ату> 7 3
~атчи 1 -2 10 2 15 4
~ать> 2 2 9 -2 11 -2 14 3 17 7 18 -2
~аті> 7 8
~ахил 6 4
~ахне 0 3 18 -2
~аход 0 -3 6 2 10 4 14 -2 16 -4 18 6
~аху> 1 -2 6 9 10 -2 12 3 14 -4 18 3
~ахув 7 -3 9 -7 13 2 15 2 17 2 18 8
~ахун 18 2
~ацює 7 -2 10 3 12 4 13 4 14 -4 18 -2
~ація 6 -2 12 2 14 2 15 -3 17 4
~аціі 1 -14 9 3 18 14
~ачил 18 5
~ачин 6 -2 14 10 17 -2 18 3
~ачує 9 -2 14 3 18 2
~аше> 13 2 14 -2 18 5
~ашен 18 4
~ашин 2 10 5 -3 6 -3 8 -2 9 -3 10 -2 13 4 15 -2 16 -2 17 4
~ашно 10 5 18 -2
~ашом 2 3 9 -2 11 -2 14 2 18 2
~ащал 6 -2 10 2 14 -3 17 3 18 4
~аюся 4 2 18 5
~ают> 9 6 18 -2
~ають 0 -2 1 -2 2 -2 7 3 9 -3 11 -2 12 -3 14 3 15 7 17 23 18 -18
~аяву 0 3 6 -2 14 -2 18 5
~аємо 7 24 9 -3 10 -2 14 -6 16 -2 18 -3
~аєть 0 3 2 3 4 6 6 7 7 3 8 2 10 5 14 -5 16 -2 18 -14
~аіна 0 -3 5 -3 16 2 18 4
~бабу 12 4 15 2 16 -2
~бага 7 -4 9 -5 11 -3 12 2 14 8 16 3 18 4
~баку 14 4 18 3
~балк 1 2 4 10 14 -2 16 3
~бало 1 -2 9 2 18 2
~бата 11 7 15 3 17 -2 18 -2
~бать 14 2
~бачи 18 4
~без> 1 2 4 -2 8 4 9 7 10 4 14 -4 18 -2
~безп 1 -2 14 2 16 2
~беру 4 3 6 2 13 2 14 -2 15 -2 16 -2 18 3
~бето 6 -2 14 2 18 2
~бив> 3 -12 6 -3 10 2 15 6 16 2 17 -4 18 14
~били 2 9 3 9 8 4 10 -2 14 -3 16 -3 17 -2 18 -5
~бира 7 7 14 -2 16 3 18 -3
~бита 14 6 16 -3 18 -2
~бите 0 -2 6 -2 14 3 16 5
~бити 3 2 14 2 18 2
~бкии 9 5 18 -2
~блен 10 2 15 2 18 4
~блуп 14 3 16 -2
~бна> 4 2 6 -2 7 -2 12 2 18 3
~боил 11 2
~боку 0 -3 5 -3 14 -2 16 2 18 8
~бори 14 -2 18 10
~боту 9 -2 18 4
~боял 4 3 6 2 13 2 14 -2 15 -2 16 -2 18 3
~брат 0 -3 5 4 6 8 14 -2 16 -5
~бращ 6 -2 10 2 14 -3 17 3 18 4
~брии 2 3 6 3 14 -3
~брог 14 -4 16 3 18 5
~бруд 7 -3 12 3 14 -2 16 4
~брыи 6 3 14 2 18 2
~бріз 6 -4 14 5 16 4 18 -2
~бува 3 9 7 2 14 5 16 -2 17 -2 18 -8
~буде 9 2 16 2
~буди 2 2 6 2 7 -3 9 3 12 3 14 -3 16 -2 17 -2 18 4
~буду 8 -2 9 2 18 8
~будь 18 7
~була 18 8
~було 14 3
~буру 6 4 16 -2
~бус> 0 3 11 -2 14 2 16 -3 18 4
~буся 12 4 15 2 16 -2
~буть 14 -2 16 7 18 -2
~бють 3 7 6 -3 14 3 17 -3
~бєть 2 17 13 -9 18 -2
~бігт 2 2 6 3 9 -2 10 -2 18 3
~біль 5 -2 6 2 12 2 14 -3 18 4
~біля 0 3 3 2 5 -2 9 -2 10 5 11 -2 12 -6 14 5 16 -5 18 5
~білі 5 -2 18 4
~біця 10 2 16 -2 18 2
~вав> 5 -5 12 16 18 -9
~ваго 12 4 14 -3
~важа 6 -5 10 6 14 7 18 -4
~важк 0 3 10 13 14 -7 16 -2 17 2 18 -2
~вазо 3 -8 6 -3 10 3 16 2 17 -3 18 10
~вал> 5 -2 14 13 18 -6
~вали 2 -2 3 6 4 -2 6 10 7 -4 9 -7 14 -9 16 14 18 -2
~вало 7 13 9 -7 10 -5 14 -3 18 6
~валь 9 2
~валі 2 -2 7 -2 14 2 18 10
~ванн 9 7 14 4 16 -2 18 -5
~вані 4 -3 8 5 9 2 14 -4 16 -2 18 4
~варт 0 6 7 -2 8 8 9 5 10 -2 11 -7 14 -7 15 3
~варі 6 -2 7 4 9 2 14 5 16 -3
~вас> 4 2 18 5
~вати 7 -6 9 10 14 16 16 -3 18 -8
~вач> 6 3 9 7 14 -4 18 -2
~ваше 13 2 14 -2 18 5
~ваю> 7 2 9 -3 15 5 18 4
~вают 5 2 7 10 8 -2 9 -4 12 -3 14 2 16 -2 17 19 18 -15
~ває> 0 -3 5 -3 7 2 9 5 10 9 11 -2 14 -2 18 -5
~ваєм 13 2 14 -2 18 5
~ваєт 7 7 18 -3
~вго> 6 3 7 -4 9 2 10 -3 14 -6 18 11
~вдом 6 -2 8 -2 14 -2 16 2 18 9
~вдяч 9 3 14 -2 16 2
~вели 3 2 5 -3 7 -2 9 4 18 3
~вемо 14 2 18 3
~вере 1 14 10 -2 11 3 12 -2 14 -2 16 -2 17 -2
~верн 1 2 4 -2 15 2 18 5
~верс 1 9 6 5 9 -3 14 -3 15 3 16 -6 18 -2
~верт 10 -2 14 -2 15 3 16 -2 18 8
~верх 5 19 9 -2 10 -2 12 9 14 -2 15 -2 16 -2 17 15 18 -25
~веря 8 3 14 -4 15 18 18 -8
~вері 1 -2 5 8 6 -2 8 9 9 -3 10 -2 12 -2 14 9 16 -2 17 -2 18 -5
~весн 2 6 11 -2
~вест 14 3 18 2
~весь 7 -3 8 2 9 2 13 -2 14 -2 15 -2 16 -2 17 12 18 -2
~вета 6 -2 10 2 14 -3 17 3 18 4
~вече 10 4 18 -2
~вечо 17 3 18 -2
~вечі 1 4 2 -2 7 4 8 2 14 -2 15 -2
~вжди 4 3 6 2 13 2 14 -2 15 -2 16 -2 18 3
~вже> 5 8 6 -2 7 3 10 -2 11 9 14 -4 15 -2 17 -2 18 -2
~вжит 0 -3 6 2 14 -2 16 -4 18 8
~виби 8 5 10 14 14 -3 16 -2 18 -6
~виве 1 -3 16 9 18 -3
~видк 5 -3 6 -3 7 -2 8 -2 14 2 18 10
~вии> 0 -3 1 -2 9 -2 13 2 14 -2 16 4 18 2
~виит 5 2 18 2
~вико 10 2 15 3
~вила 8 7 14 -6 18 6
~вили 9 2 18 2
~вило 9 -3 16 3 18 4
~вима 10 2 15 3
~вими 2 -2 10 15 18 -5
~вимк 9 3 12 6 18 -4
~вимо 7 3 14 -2 18 4
~винн 10 2 15 3
~вино 7 8 9 -7 18 4
~випа 2 2 4 25 6 -2 14 -8 18 -5
~вирі 10 2 14 -2 17 2
~виса 2 2 6 -8 16 9
~виси 5 14 6 -8 7 -2 9 2 16 9 18 -9
~вита 18 3
~вити 7 3 14 5
~витк 9 -3 16 3 18 4
~витя 5 11 10 -2 12 -4 13 9 15 -2 18 -6
~вихі 9 -2 17 9 18 -2
~вка> 11 -2 13 6 14 5 18 -2
~вклю 14 15 18 -7
~влен 18 3
~влят 0 -5 13 2 17 2
~вмик 10 2 11 2 13 3 15 -2
~вно> 9 3 18 -2
~вноч 2 -2 10 3 17 8 18 -4
~вні> 14 -3 16 4 18 3
~вого 1 5 13 -4 18 2
~вода 2 2 7 13 9 11 10 -2 14 -2 18 -13
~води 2 9 3 -2 7 -5 9 12 11 7 13 -7 18 -7
~водк 1 2 10 -2
~водо 9 2 16 3
~воду 2 -3 4 -2 7 -8 9 14 10 2 11 -2 13 2 14 -2 16 2
~воді 1 9 7 2 9 -3 16 -5
~воло 6 3 14 -4
~вом> 3 3 9 2 18 -2
~вона 1 2 2 6 3 3 4 2 14 -5 15 -2 16 -2 17 -5 18 5
~вони 10 -4 13 3 14 -2 15 5 18 2
~воро 13 2 17 2 18 2
~ворі 1 -3 6 -4 7 9 9 -2 10 2 11 -2 14 5 15 13 17 -2 18 -10
~восе 13 2 18 3
~воі> 10 2 14 -3 15 7
~впал 6 2 14 -3 18 3
~впчи 9 3
~все> 1 21 7 -3 9 -2 10 -4 14 -5 16 -4 18 3
~вста 0 -4 9 2 13 2 15 2 17 2
~всти 7 25 9 -3 14 -4 16 -2 18 -7
~всьо 9 4 11 -2 18 4
~вся> 0 2 1 -2 4 8 5 -2 6 5 7 -2 10 -4 16 -5 17 -2 18 3
~всі> 9 -2 14 3 18 2
~вто> 4 -3 9 3 18 4
~втоб 0 3 11 -2 14 2 16 -3 18 4
~втом 5 -2 10 2 18 3
~втра 10 -2 14 -2 16 -2 18 8
~вуть 4 3 15 2 18 3
~вход 6 2 10 2 14 -4 15 2 16 -2 18 6
~вхід 8 3 14 3 18 -2
~вчав 4 2 6 3 7 -2 14 -2 15 2
~вчал 14 -4 18 7
~вято 6 8 14 -2 18 2
~вівс 11 5 14 -4 18 8
~від> 0 15 1 -3 2 11 4 -3 6 4 9 -2 10 -2 11 -9 13 -6 14 -7 16 5 18 2
~віда 1 2 7 -4 9 6 13 -2 14 -3 15 2 16 -2 18 4
~відд 5 -3 12 2 18 6
~відк 5 2 12 -2 16 -2 18 5
~відн 9 3 14 4 18 -4
~відп 6 -2 13 -2 14 5 16 -2 18 3
~відр 7 17 9 -3 12 2 14 -2 18 -7
~відс 7 -2 9 13 11 -3 18 -2
~відт 15 2 16 -2 18 4
~відч 10 -2 14 3 15 3 18 2
~відь 5 4 14 2 16 -2 18 2
~віді 6 2 10 2 14 -2 15 2
~віи> 13 3
~віин 1 5 14 -2 18 4
~віис 4 3 6 2 13 2 14 -2 15 -2 16 -2 18 3
~вік> 3 2
~вікн 0 -2 1 9 4 8 14 -3 16 -2
~вімк 0 -2 11 5 14 -2 18 4
~він> 4 13 5 7 9 -2 10 -4 11 2 12 -7 14 -5 16 -2 17 -2 18 2
~вір> 7 -3 8 3 14 17 16 2 18 -12
~вірк 1 -2 14 2 16 2
~віта 3 -6 18 14
~віте 4 2 9 -2 10 -2 18 2
~віти 4 -2 5 -2 10 -2 12 8 14 -2 16 -2 18 5
~вітл 1 3 5 2 9 -2 10 23 12 -3 14 -6 16 -2 18 -7
~гав> 15 2 16 -2 18 4
~газ> 14 -3 18 10
~газо 6 -4 13 2 14 6
~газу 0 2
~гано 0 15 4 4 7 -2 9 6 11 -9 13 5 14 -3 18 -8
~ганя 13 2 17 2 18 2
~гара 14 4 16 -2
~гаря 3 -2 9 7 11 12 13 -2 14 -2 16 -2 18 -5
~гато 7 -4 9 -5 11 -3 12 2 14 8 16 3 18 4
~гаю> 10 2 15 3
~гаєм 7 25 9 -3 14 -4 16 -2 18 -7
~геро 4 3 15 2 18 3
~гим> 11 2 16 -2 18 6
~гину 14 -2 16 3 18 3
~гла> 6 2 14 -2 16 2
~гли> 5 9 6 -2 16 3 18 -5
~глиб 0 -3 5 -3 16 2 18 4
~гнав 4 2 9 -2 10 -2 18 3
~гнув 2 2 14 2 18 2
~гніт 5 11 8 2 12 -4 18 -4
~гово 3 -5 6 -2 9 12 11 -2 12 4
~гові 7 -2 9 2 11 2 16 2
~годи 5 27 12 -7 14 -2 18 -7
~голе 2 5 10 -2
~голо 6 10 7 -2 14 -3 16 -2
~гори 1 4 2 -3 7 2 9 -3 10 -2 13 9 17 2 18 -5
~горо 6 -7 14 15 18 -2
~горя 9 13 11 -2 18 -5
~горі 1 5 10 8 13 -3 18 -4
~гою> 12 4 14 -3
~грож 18 7
~гріє 13 2
~гти> 2 2 6 3 10 -2 18 3
~гуде 12 2 13 2
~гуля 1 5 2 -2 7 5 10 -2 11 2 14 -2 16 2 18 -2
~гідь 9 3 14 -2 16 2
~гілк 6 5 14 -7 16 6
~даду 7 -6 9 15 11 -2 18 -2
~дала 15 3
~дале 9 3 14 -2 16 2
~дало 5 2 10 -5 18 8
~дами 7 4 9 -3 12 4
~дамо 5 -3 12 2 18 6
~данч 14 -3 16 -4 18 9
~дата 1 5 14 -2 18 4
~дати 5 3 7 -3 9 -4 16 -2 18 11
~датч 1 -2 10 2 15 4
~дах> 0 -2 6 2 7 4 9 -3 10 -2 14 5 16 12 18 -9
~даху 1 -2 6 9 10 -2 12 3 14 -4 18 3
~даю> 6 2 7 3 8 -2 10 -3 15 -2 16 5 17 -2 18 6
~дают 6 7 7 -4 9 4 14 12 18 -8
~дає> 5 -2 6 4 10 8 12 3 13 -2 14 -7 15 3 16 -2 18 -3
~даєт 0 6 4 10 11 -2 18 -6
~двал 2 -2 14 10 15 -2 16 4 18 3
~две> 1 -10 13 11
~двер 1 5 5 5 6 -2 7 -2 8 8 9 -4 10 -3 12 -3 15 8 16 -3 17 4 18 -9
~двор 1 -5 3 2 5 -2 6 -3 7 8 9 -2 11 -2 14 7 15 12 18 -13
~двів 11 5 14 -4 18 8
~двір 8 3 11 -2 14 18 16 2 18 -13
~ддам 5 -3 12 2 18 6
~деи> 2 2 7 -3 11 -3 16 2 18 2
~демо 14 2
~ден> 10 3 18 -2
~день 6 2 7 -2 9 5 11 6 12 2 14 -3 15 -2 16 -2 17 7 18 -10
~дере 3 2 6 3 14 7 16 -13 18 4
~деся 14 2 18 3
~деть 1 4 5 -2 12 6 14 -2 18 2
~джен 6 -4 14 9
~дзво 10 -2 14 -3 15 4 18 7
~див> 3 -5 18 7
~диви 14 -4 18 7
~дила 2 7 17 -2
~дили 14 2
~дим> 1 -2 16 6 18 -2
~диму 2 -2 15 4
~дина 3 5 18 -2
~дини 5 13 18 -4
~динк 2 2 6 3 7 -2 9 2 12 4 14 -3 17 -2 18 5
~дині 4 4 5 7 12 4 14 -3 18 -5
~дисп 9 8 11 -2 12 4 18 -3
~дити 0 4 3 2 4 5 6 -3 11 -2 12 3 14 -7 16 -4 17 -3 18 5
~дить 2 12 7 -9 9 11 11 -2 12 -2 13 -7 14 -2 16 5 18 -5
~диха 0 2 1 9 4 3 9 2 16 -4 18 -3
~дка> 5 -3 6 -2 7 -2 8 -2 9 2 18 9
~дки> 1 3 3 2 16 -4 18 4
~дклю 14 -2 18 6
~дко> 14 2 18 3
~дкри 5 3 12 -2
~длог 9 -4 14 11 16 2 18 -4
~длоз 9 2
~днии 8 3 11 2 13 -2 18 3
~дно> 2 2 11 2
~днов 9 3 14 4 18 -4
~днор 18 2
~дня> 7 -4 9 5 14 -3 16 4 18 2
~днє> 10 2 15 3
~дні> 8 2 9 -2 14 2 16 -3 17 8 18 -3
~дніи 18 3
~дніш 7 3 9 -3 16 -2 18 4
~доба 1 -2 9 2 18 2
~добр 2 2 6 4 14 -4 16 2 18 5
~добу 14 18 16 -2 18 -11
~довг 6 3 7 -4 9 2 10 -3 14 -6 18 11
~дово 7 -3 9 3
~дого 7 -2 9 2 11 2 16 2
~дода 6 2 7 3 8 -2 10 -3 15 -2 16 5 17 -2 18 6
~докл 7 3 9 -3 16 -2 18 4
~долю 1 5 14 -2 18 4
~дом> 6 3 10 2 16 -2
~дома 6 -2 8 -2 10 -2 14 -3 16 10 18 4
~доми 9 3
~домо 2 -5 9 -2 15 15 18 -2
~донь 2 6 13 2 17 -2 18 2
~допо 3 2 9 5 10 -2 12 -2 13 -2 14 -3 15 -2 17 -4 18 9
~доро 2 2 9 -3 10 9 14 15 15 -2 16 -2 18 -12
~дорі 1 16 6 -7 9 -4 10 4 16 11 18 -12
~досі 7 -2 14 -2 16 -2 17 2 18 5
~дощу 7 2
~дою> 7 -2 16 4
~дпал 1 -3 6 -3 10 -2 13 3 14 7 16 3 18 -3
~дпис 0 3 6 -2 14 -2 18 5
~дпов 5 2 13 -2 16 -3 18 4
~дпус 11 4 16 2
~дра> 7 2
~драз 3 3 9 2 18 -2
~дриг 2 2 14 2 18 2
~дрот 2 5
~друг 11 2 12 2 16 -2 18 4
~дста 9 -2 16 3 18 3
~дсут 7 -2 9 13 11 -3 18 -2
~дтод 15 2 16 -2 18 4
~дуже 1 -3 7 -5 9 -2 14 -3 16 3 17 4 18 6
~дуть 0 14 4 -3 7 -6 9 28 11 -11 14 -2 16 -2 18 -11
~дуют 18 3
~дцят 12 3 14 3 18 -2
~дчин 10 -2 14 3 15 3 18 2
~дяку 5 -2 6 -2 10 -2 17 -2 18 15
~дять 6 5 9 2 10 -3 12 6 14 6 16 -3 18 -7
~дячн 9 3 14 -2 16 2
~дів> 0 -2 1 11 7 3 9 -3 14 -4 16 -4 17 2
~діва 13 2 14 -2 18 5
~дід> 15 2 16 -2 18 4
~дізд 2 -2 7 -3 8 9 18 -2
~діля 18 3
~діте 6 6 16 -7 17 2 18 2
~діти 5 2 9 2 12 -2 16 -5 17 2 18 3
~дітя 1 -2 10 2 18 2
~діі> 13 2 17 2 18 2
~еагу 18 3
~еба> 10 2 14 27 16 -10 18 -8
~ева> 16 -8 18 10
~ево> 6 4 14 11 16 -11 18 -2
~евом 3 3 9 2 18 -2
~евір 1 -2 14 2 16 2
~егов 3 -5 6 -2 18 6
~егор 10 8 18 -3
~егід 9 3 14 -2 16 2
~едве 1 -10 13 11
~едзв 14 -2 16 -2 18 8
~един 5 7 12 4 18 -5
~еднє 10 2 15 3
~едст 9 -3 16 3 18 4
~еду> 0 3 2 4 10 2 13 -2 16 -4 18 3
~едь> 6 11 7 -3 9 2 11 2 14 -3 18 -5
~ежа> 1 10 12 -2 18 -5
~ежат 14 2 16 2
~ежив 0 -3 5 -3 16 2 18 4
~ежит 2 9 10 -2 16 -2 18 2
~ежно 1 -2 14 2 16 2
~ежі> 1 -14 9 3 18 13
~езак 6 -11 14 -5 16 12 18 5
~езпе 1 -2 14 2 16 2
~екав 12 -3 18 4
~еки> 1 -2 14 2 16 2
~екри 7 4 9 -5
~ект> 9 -3 16 3 18 4
~ектр 9 -2 10 14 13 2 14 -2 18 -7
~еку> 18 2
~елек 9 -2 10 14 13 2 14 -2 18 -7
~елеф 5 -2 6 2 12 3 14 -3 18 5
~елик 3 2 5 -3 9 2 12 2 18 4
~ель> 2 8 8 5 10 6 12 3 14 -7 16 -4 18 -4
~еля> 2 -4 6 4 14 13 18 -7
~елі> 6 2 7 9 14 -4 18 -2
~емає 1 3 3 -2 7 -2 9 12 11 11 14 -3 15 -2 16 -3 17 -2 18 -6
~емлі 2 9 7 28 10 -4 14 -3 15 -2 16 -3 18 -13
~емно 5 2 10 -2 18 7
~емо> 9 -3 11 12 14 2 16 -2 18 -3
~емож 4 -2 5 -2 7 -4 9 4 16 3 18 3
~емон 6 -3 7 -6 9 3 12 3 14 16 17 6 18 -10
~ена> 2 2 6 -4 10 -2 14 8
~ене> 3 3 10 2 14 -2 17 2
~ени> 13 2 18 3
~ении 4 2 12 6 14 -2 15 15 18 -13
~енно 18 4
~ення 1 2 4 -2 7 -2 10 2 11 5 16 -2 17 -2
~ено> 10 2 15 2 18 5
~ень> 4 -2 6 2 7 -2 9 4 10 3 11 5 12 2 14 -4 15 -2 16 -2 17 6 18 -6
~ені> 2 2 10 -2 12 2 14 -3 16 5
~еодн 18 2
~епер 1 2 16 -3 18 4
~епла 7 -3 9 2 11 3 18 -2
~епри 0 2 4 -2 9 5 11 -2 14 -3 16 6 18 -2
~ерди 12 -2 16 8 18 -3
~ерев 1 -2 3 2 6 2 14 8 16 -10 18 4
~ерег 3 -5 6 -2 10 7 18 3
~еред 0 2 2 2 5 3 7 -2 10 2 11 -2 12 2 13 -2 14 -3 16 -5 17 -2 18 6
~ереж 0 -3 5 -3 9 4 16 2
~ерез 3 -2 4 -3 5 -2 6 2 7 2 9 7 10 -2 14 -2 18 3
~ереи 1 13 9 -2 10 9 11 3 12 -2 14 -5 16 -2 17 -2 18 -3
~ерек 7 4 9 -5
~ерех 10 7 14 -2 18 -2
~ерил 6 2 14 10 16 -2 18 -6
~ермі 6 2 11 -2 12 2 16 -2 18 3
~ерне 1 2 4 -2 10 6 15 2 16 -2 18 4
~ероі 4 3 15 2 18 3
~ерсі 1 9 6 5 9 -3 14 -3 15 3 16 -6 18 -2
~ерта 10 -2 14 -2 15 3 16 -2 18 8
~еру> 16 2
~ерут 4 3 6 2 13 2 14 -2 15 -2 16 -2 18 3
~ерха 5 19 12 -2 18 -10
~ерху 1 2 5 -2 12 4 16 -2 17 19 18 -14
~ерце 7 3 18 3
~еры> 6 2 9 -2 12 5 16 -2 18 4
~ерях 8 3 14 -4 15 18 18 -8
~ері> 1 -2 5 7 6 -2 7 -2 8 8 9 -3 12 -2 14 8 16 -2 17 -2 18 -5
~есні 2 7 17 -2
~ести 14 3 18 2
~есь> 7 -3 8 2 9 4 11 -2 13 -2 14 -2 15 -2 16 -2 17 12 18 -2
~есят 14 2 18 3
~ета> 6 -2 10 2 14 -3 17 3 18 4
~етка 2 2 10 5
~етон 6 -2 14 2 18 2
~етче 9 8 11 -2 12 4 18 -3
~етьо 10 3
~етьс 1 4 14 -2 18 4
~етіи 7 2 8 3 9 7 11 -3 18 -3
~етім 11 2 16 -2 18 6
~ефон 5 -2 6 2 12 3 14 -3 18 5
~ець> 2 2 6 3 9 -2 10 -2 18 3
~ече> 2 2 7 4 9 3 10 -2 13 3 18 -4
~ечер 10 4 18 -2
~ечор 17 3 18 -2
~ечір 1 4 2 -2 7 4 8 2 14 -2 15 -2
~ешка 0 2 12 4 14 -6 18 10
~жава 7 -6 9 10 18 -2
~жать 14 2 16 2
~жає> 5 -3 10 6 12 14 14 -2 16 -2 18 -6
~жден 7 -3 9 16 11 9 12 2 14 -2 18 -12
~жди> 4 3 6 2 13 2 14 -2 15 -2 16 -2 18 3
~жежа 1 10 12 -2 18 -5
~жежн 14 3
~жеку 18 2
~жен> 1 5 2 -2 7 5 10 -2 14 -2 18 -2
~жива 0 -3 5 -3 7 3 10 -2 14 -2 15 4 18 6
~живе 14 2 18 3
~жити 0 -3 6 2 14 -2 16 -4 18 8
~житт 13 2 17 2 18 2
~жить 2 8 7 3 9 -2 10 -2 16 -2 18 2
~жким 2 2 10 2 14 -2 17 3 18 2
~жко> 0 2 9 2 10 11 14 -5 15 2 16 -2 18 -3
~жку> 8 3 14 -2 15 -2 16 11 18 -3
~жлив 4 -2 5 -2 7 -4 9 4 16 3 18 3
~жна> 6 -5 8 4 14 7 18 3
~жноі 1 -2 14 2 16 2
~жніи 7 8 12 3 14 8 18 -8
~жоде 10 3 18 -2
~жуть 3 -3 9 8 16 -5 18 3
~жує> 3 2
~жінк 4 4
~жіть 3 3 5 3 12 -3 17 -3 18 9
~забе 4 3 6 2 13 2 14 -2 15 -2 16 -2 18 3
~зава 6 8 10 5 14 2 18 -6
~заве 14 3 18 4
~завж 4 3 6 2 13 2 14 -2 15 -2 16 -2 18 3
~завт 10 -2 14 -2 16 -2 18 8
~заги 14 -2 16 3 18 3
~загр 13 2 17 2 18 2
~зади 4 2
~зазд 9 3 14 -2 16 2
~закл 3 -5 6 -2 18 5
~зако 6 -10 9 -2 14 -3 16 11 18 6
~закр 1 2 4 -2 8 -2 9 2 14 3 18 2
~зали 2 2 6 -2 7 2 9 3 14 -2 16 2 18 -2
~зами 2 2 8 8 14 -4
~замк 8 4 18 -2
~замо 5 2 8 7 14 -6 15 9 18 -4
~замі 0 2 7 2 9 3 11 -2 12 3 14 -2 18 -4
~запа 0 -2 5 -2 9 3 10 7 11 5 12 2 14 -4 16 4 18 -8
~запі 0 3 11 -2 14 2 16 -3 18 4
~засн 2 2 10 2 14 -2 17 3 18 2
~заст 5 8 18 -5
~засу 3 -5 6 -2 18 6
~зати 6 -2 14 4 16 3 18 -2
~зато 14 2
~захо 0 -3 6 2 10 4 14 -2 16 -4 18 6
~заці 7 4 9 3 15 -2 16 -2 17 4 18 -2
~зачи 6 -2 14 10 17 -2 18 3
~заяв 0 3 6 -2 14 -2 18 5
~збит 0 -2 6 -2 7 -2 9 8 14 7 16 3 18 -8
~збор 14 -2 18 10
~звер 1 2 9 -2 10 -2 14 -2 16 -3 17 14 18 2
~звис 2 2 6 -5 16 4
~звит 9 -3 16 3 18 4
~звон 10 -2 14 -3 15 4 18 7
~здал 9 3 14 -2 16 2
~здри 2 2 14 2 18 2
~зду> 10 -2 14 4 16 -2 18 4
~зді> 2 -2 7 -3 8 2 14 11 16 4 18 -11
~земл 2 9 7 28 10 -4 14 -3 15 -2 16 -3 18 -13
~зетк 2 4 10 4
~зирн 2 2 14 2 18 2
~зиро 6 6 18 -3
~зко> 3 2 14 -2 16 2 18 4
~злам 7 -2 9 3 10 2 13 3 14 3 15 3 16 -4 18 -5
~злив 0 -3 7 -4 9 9 13 2 16 -2
~змож 0 2 2 3 5 -3 8 -2 9 -2 10 2 16 -5 18 10
~змін 9 -3 15 18 18 -6
~зміш 9 6 18 -2
~знаю 1 2 2 2 13 -2 14 -2 18 4
~знає 18 3
~знив 0 3 11 -2 14 2 16 -3 18 4
~знов 0 3 11 -2 17 -2 18 9
~знущ 10 2 15 3
~зова 0 3
~зови 0 -4 13 2 17 2
~зово 11 2 13 -2 18 5
~зом> 0 3 5 2 6 2 14 -3
~зони 3 -8 6 -3 10 3 16 2 17 -3 18 10
~зпек 1 -2 14 2 16 2
~зпов 7 -4 9 5 15 3
~зроб 7 -2 15 2 18 10
~зрос 0 -3 13 2 18 6
~зумі 13 2 14 -2 18 5
~зупи 3 4 4 2 12 2 18 -2
~зці> 4 3 15 2 18 3
~зько 14 -2 16 17 18 -7
~зібр 0 -3 6 3 14 -2 18 3
~зірв 7 3 8 5 9 -3 11 2 14 -4
~ибир 16 4
~ибок 0 -3 5 -3 16 2 18 3
~ибра 5 4 6 7 16 -5 18 -2
~ивал 9 2 18 4
~иваю 5 2 7 6 8 -2 9 -4 12 -3 14 3 15 4
~иває 0 -3 5 -3 7 6 9 5 10 9 11 -2 14 -2 18 -7
~ивез 1 -3 16 9 18 -3
~ивем 14 2 18 3
~ивил 14 -4 18 7
~иво> 4 -2 5 -2 7 -4 9 4 16 3 18 3
~ився 0 2 11 -2 14 11 16 -4 18 -2
~ивут 4 3 15 2 18 3
~игає 7 25 9 -3 14 -4 16 -2 18 -7
~игну 2 2 14 2 18 2
~идан 14 -3 16 -4 18 9
~иде> 7 3 13 2 14 -2
~идет 1 5 14 -2 18 4
~идка 5 -3 6 -3 7 -2 8 -2 9 2 10 2 18 8
~идко 14 2 18 3
~идор 1 19 9 -3 10 5 14 -3 16 -4 18 -8
~ижде 7 -3 9 10 11 10 12 2 18 -9
~ижку 8 3 15 -2 18 3
~изу> 0 -3 5 -3 14 -2 16 2 18 4
~изьк 14 -2 16 17 18 -7
~иити 5 2 10 2
~иишо 10 10 18 -2
~ика> 9 14 11 -2 14 -3 16 -6 17 6 18 -4
~икав 3 -5 6 -2 18 6
~икач 10 10 18 -5
~икаю 2 -2 6 -2 8 3 10 6 14 5 16 -2
~икає 8 4 10 12 11 2 13 4 14 -8 15 -3 18 -3
~ики> 3 -5 7 4 9 -2 14 -3 16 2 18 11
~икии 5 -3 12 2 18 7
~иким 3 3 9 2 18 -2
~иком 6 2 9 2
~икон 10 2 15 3
~ику> 2 3 14 -2 16 4
~ила> 2 5 6 2 7 2 9 -3 14 7 15 -2 16 -3 17 -2 18 -2
~илас 6 -2 9 8 14 4 16 -2
~илер 11 2
~или> 2 5 3 4 4 -2 6 -2 7 -3 8 2 9 4 11 -2 14 -3 17 -2 18 5
~илил 6 -2 14 6
~илка 3 2 6 -3 13 4 16 -2 18 5
~ило> 7 2 9 -3 16 3 18 3
~ильн 0 -2 9 -3 13 5
~ильс 3 -5 6 -2 18 6
~имаг 10 2 15 3
~имат 5 2 18 2
~имає 6 9 8 6 10 6 12 -6 13 5 14 -2 15 -2 16 -3 18 -4
~ими> 7 -2 9 9 17 3 18 -9
~имик 2 -2 10 15 18 -5
~имит 1 3 12 5 18 -2
~имкн 9 3 12 6 18 -4
~имо> 5 10 6 2 9 3 11 -2 12 4 14 5 15 -2 16 -5 18 -9
~имов 7 3 14 -2 18 4
~иму> 2 -2 15 4
~ина> 0 5 3 4 4 5 9 7 10 -2 11 -2 13 5 14 -5 16 -4 17 -2 18 -7
~ини> 2 10 5 7 6 -3 9 -2 13 -6 15 -3 16 -2 17 4 18 2
~инка 11 2 16 -2 18 6
~инку 2 2 6 3 7 -2 9 3 11 -3 12 5 14 -4 17 -2 18 4
~инни 10 2 15 3
~ино> 0 2 3 11 10 2 12 2 17 -2 18 -9
~ином 6 -2 7 2 9 -3 14 7 16 -2
~иною 7 7 9 -6
~инст 15 3
~ину> 1 4 3 9 5 13 9 -2 12 -6 16 -2 17 -6 18 -2
~инув 2 2 6 3 9 -2 14 -2 18 7
~инул 1 2 4 -2 7 -2 9 9 10 2 14 -3 16 2 18 -3
~иньк 15 5 18 -2
~инят 6 2 16 -2 18 6
~иняю 5 -2 6 -2 8 -2 17 -2 18 10
~иняє 4 2 6 -2 9 -2 14 14 15 3 16 -2 18 -10
~ині> 4 4 5 6 6 -3 7 -2 10 -4 12 3 13 3 18 -5
~иого 1 -3 4 3 12 2 13 2 14 -2 15 -2 16 2 18 2
~иону 9 -3 16 3 18 4
~ипал 2 2 4 11 7 -10 14 6 18 -4
~ипар 4 -3 9 2 14 -2 18 4
~ипає 4 -2 6 9 18 -3
~ипит 0 6 12 2 14 3
~ири> 7 -5 9 6 17 2
~ирну 2 2 14 2 18 2
~иро> 14 4 16 -2
~ирок 6 6 18 -3
~иру> 0 15 1 -3 8 10 11 -9 14 -3 16 2 18 -6
~ирі> 0 -5 7 2 9 3 14 -3 15 4 18 5
~иріш 10 2 14 -2 17 2
~исал 0 3 6 -2 14 -2 18 5
~исан 7 3 9 -3 16 -2 18 4
~исаю 6 -7 16 10
~исит 6 -9 9 3 16 10
~иск> 9 3
~испе 9 8 11 -2 12 4 18 -3
~истя 1 -3 16 10 18 -4
~ись> 5 3 6 10 11 -2 14 -8 16 -3 18 3
~иськ 4 3 6 2 13 2 14 -2 15 -2 16 -2 18 3
~исьм 5 3 10 2 14 2 15 2 16 -2
~ися> 0 -3 5 12 6 -3 7 -4 14 3 15 -2 16 -6 18 7
~ита> 14 6 16 -3 18 -2
~итал 8 3 15 -2 18 3
~итан 9 -2 14 -4 16 2 17 2 18 4
~ите> 0 -2 5 -3 9 4 12 6 14 8 16 3 18 -5
~ити> 6 -3 7 3 10 5 11 -2 14 6 15 -2 16 -7 17 -2 18 5
~итии 14 2
~итин 0 5 3 2 4 6 11 -2 14 -6 15 2 16 -2 17 -3
~итис 6 8 7 -5 9 4 18 -3
~итка 6 -6 14 16 16 -3 18 -3
~итку 9 -3 16 3 18 3
~итов 2 3
~иттю 13 2 17 2 18 2
~иття 7 -2 9 4
~ить> 2 6 6 -2 7 -3 9 2 10 -4 15 5 16 4 17 -2 18 -7
~итьс 5 -2 7 -7 9 6 12 7 13 6 18 -4
~иті> 1 3 7 2 9 -3 10 -2 13 3 16 -2 18 3
~ифон 9 2
~ихат 0 2 1 10 4 -2 9 2 16 -4 18 -2
~ихід 9 -2 17 9 18 -2
~ичит 3 4 4 2 5 5 15 -2 18 -3
~ични 14 2
~ишла 9 -2 18 4
~ишов 10 10 18 -2
~ишут 14 -2 16 3 18 3
~ищі> 1 5 7 3 9 -2 10 -5
~иємн 0 -4 9 5 14 -3 16 6 18 -2
~кав> 3 -5 6 -2 12 -3 18 9
~казц 4 3 15 2 18 3
~кала 7 2 9 14 14 -2 18 -5
~калю 7 -3 9 5
~ками 11 2 12 2 16 -2 18 4
~кана 7 5 9 3 16 -2 18 -2
~канц 0 2 12 4 14 -6 18 10
~кара 10 2 15 3
~карб 4 3 15 2 18 3
~кач> 10 10 18 -5
~кают 2 -2 4 2 5 -2 6 -2 8 2 9 -3 10 2 14 -6 16 -3 17 21 18 -2
~кає> 4 2 5 5 7 -2 9 7 14 -2 18 -6
~каєт 8 4 10 10 11 2 13 4 14 -8 15 -3 18 -3
~квар 0 6 7 -2 8 8 9 5 10 -2 11 -7 14 -7 15 3
~квит 18 3
~квіт 3 -6 4 -2 14 -2 17 -2 18 18
~кии> 5 -3 9 8 12 2 18 3
~ким> 2 2 3 2 10 2 14 -3 17 2
~кину 2 2 6 3 9 -2 14 -2 18 7
~клад 7 2 9 -3 16 -3 18 6
~клик 3 -5 6 -2 12 5 18 4
~кло> 6 6 14 -2 16 5 18 -4
~ключ 0 -2 8 3 9 6 10 -2 14 8 15 9 16 -2 18 -9
~кна> 1 10 4 10 14 -4 16 -2 18 -6
~кнен 12 7 18 -2
~книж 8 3 15 -2 18 3
~кно> 0 -2 18 6
~кнул 9 4 18 -3
~кнут 8 4 11 5 14 -3 18 3
~кова 4 -3 9 2 14 -2 18 4
~кови 7 4 9 5 18 -5
~коже 1 5 2 -2 7 5 10 -2 14 -2 18 -2
~кози 6 6 18 -3
~коли 0 -3 1 -2 2 3 7 -5 9 7 12 2 14 -3 16 -2 18 8
~коло 0 7 4 -4 7 -2 9 4 11 -3
~ком> 3 -3 6 2 9 2 12 5 14 -2 17 5 18 -4
~комо 5 3 7 7 9 -2 14 -3 16 -2 18 4
~комп 12 2 14 -2 18 4
~кон> 4 -3 6 14 9 -2 18 -3
~кона 4 13 6 -9 7 -2 10 2 15 2 16 4 18 -3
~конн 6 -10 14 -4 16 11 18 5
~конс 6 -2 7 -2 12 2 14 2 18 2
~конф 1 -10 13 13
~коня 15 2 16 -2 18 4
~коні 1 3 4 -2 6 -3 14 2 18 6
~кори 1 19 9 -3 10 5 14 -3 16 -4 18 -8
~коте 11 13 18 -6
~кою> 5 3 6 -3 7 2 12 -2 16 5
~кран 9 10 18 -4
~краі 0 -3 5 -3 16 2 18 4
~крив 5 2 7 3 8 -2 12 -3 14 4 18 -3
~криз 0 -3 5 -3 16 2 18 4
~крил 1 2 4 -2 15 2 18 5
~крин 15 5 18 -2
~крип 6 -2 12 2 14 9 17 -3
~крит 2 7 7 3 9 -3 15 -7
~крич 3 3 5 4 15 -2 17 9 18 -6
~кров 4 6
~кріз 0 -3 13 2 18 5
~ктри 10 13 18 -6
~ктро 9 -2 10 3 11 2 13 2 14 -2 18 -2
~куль 15 2 16 -2 18 4
~кухн 0 3 7 2 10 -2 11 -2 15 -2 18 3
~кущі 6 -3 16 -3 18 9
~кую> 5 -2 6 -2 10 -2 17 -2 18 15
~ків> 9 -3 10 -2 14 17 18 -4
~кімн 7 10 8 -3 9 -3 14 5 18 -2
~кіос 14 -6 18 6
~кіро 6 3 7 -3 12 2 18 5
~лабк 9 5 18 -2
~ладн 7 3 9 -3 16 -2 18 4
~лама 6 -8 7 -2 8 4 9 3 12 2 13 2 15 2 16 6 18 -7
~ламп 10 20 12 -4 14 -2 18 -6
~ланг 7 3 9 -3
~лану 9 -2 14 8 18 -2
~ласк 18 7
~лась 9 8 10 3 13 3 16 -2 18 -9
~лася 1 3 4 2 13 -2 14 2 15 -2 16 -3 18 7
~лата 7 3 14 -2 18 4
~лати 14 -2 16 3
~лачу 9 -2 14 3 18 2
~лдат 1 5 14 -2 18 4
~легі 9 3 14 -2 16 2
~ледв 1 -10 13 11
~ледь 6 11 7 -3 9 2 11 2 14 -3 18 -5
~лежа 14 2 16 2
~лежи 2 9 10 -2 16 -2 18 2
~лект 9 -2 10 14 13 2 14 -2 18 -7
~лем> 4 2 9 -2 10 -2 18 3
~лена 2 2 10 -2
~ленн 9 -2 10 2 11 8 18 -3
~лено 10 2 15 2 18 4
~лені 2 3 12 3 14 -2
~лефо 5 -2 6 2 12 3 14 -3 18 5
~либо 0 -3 5 -3 16 2 18 4
~лива 2 2 7 4 9 -2 13 2 18 -3
~ливо 5 -2 7 -5 9 5 14 3 18 2
~ливс 6 2 14 11 18 -5
~ливу 0 -3 4 3 9 5 15 2 16 -2 18 2
~лизь 14 -2 16 17 18 -7
~лика 3 -5 6 -3 9 2 18 5
~лики 3 2 5 -3 12 2 14 -2 18 5
~лила 6 -3 14 7
~лими 17 3 18 -2
~лист 1 -3 6 11 11 -2 14 -3 16 8 18 -7
~лись 5 2 6 -2 10 2 14 -4 15 2 16 -2 17 2 18 6
~лися 5 11 16 -2
~лити 0 2 6 11 14 11 16 -2 18 -9
~литк 6 -6 14 16 16 -3 18 -3
~лито 11 2 13 -2 16 17 18 -9
~литт 7 -2 9 4
~литі 1 4 10 -2 13 3 14 -2
~личе 4 2 7 -3 9 3
~лка> 2 6 4 -2 6 -2 16 4
~лки> 6 2 14 -8 16 13 18 -3
~лкон 1 2 4 10 14 -2 16 3
~ллєт 7 -2 9 3
~лова 7 3 18 3
~лові 3 2 6 9 14 -2 18 -3
~лога 7 2 9 -3 14 11 16 -2
~логу 7 -2 9 -2 16 4
~лодн 9 4 11 3 13 -2 14 -2 18 2
~лозі 9 2
~лок> 4 15 7 -2 9 2 18 -6
~лонк 0 7 4 -4 7 -2 9 4 11 -3
~лопе 2 2 6 3 9 -2 10 -2 18 3
~лопн 5 16 7 3 9 -3 14 -2 18 -7
~лося 1 -3 7 -4 18 11
~луги 9 -2 14 3 18 2
~лупи 14 3 16 -2
~льга 15 2 16 -2 18 4
~льки 6 4 16 -2
~льна 9 -2 13 8 14 -2 18 5
~льни 0 -2 5 -2 9 -2 12 3 13 5 14 -2 18 4
~льно 2 13 4 2 6 -2 12 3 13 -9 14 5 18 -6
~льні 10 -4 13 10 18 -2
~льст 3 -5 6 -2 18 6
~льт> 6 -3 14 6
~льта 6 -2 7 -2 12 2 14 2 18 2
~люва 5 -5 6 2 12 14 14 -8 16 20 18 -13
~люде 2 2 7 -3 11 -3 16 2 18 2
~люди 3 6 4 3 6 2 10 -3 12 5 14 4 16 -2 17 -2 18 -7
~люжа 7 -3 9 5
~лючи 0 -2 9 7 14 11 18 -4
~лює> 13 3
~лями 16 10 18 -5
~лянц 18 3
~лять 0 -4 1 24 14 -2 16 -2 18 -9
~ляєм 1 5 2 -2 7 5 10 -2 16 2 18 -2
~лєть 7 -2 9 3
~ліза 6 10 7 4 9 2 14 -3 15 -2 16 -2 17 4 18 -5
~літн 2 3 9 -2 11 -2 12 2 14 2
~ліфт 5 16 6 -2 9 -2 11 -2 12 21 13 -2 14 -5 15 -2 16 -3 17 -3 18 -14
~ліхт 10 8 18 -3
~лічи 0 -3 9 -3 10 2 18 3
~мабу 14 -2 16 7 18 -2
~мавс 9 6 12 2 14 -5 15 5 18 -2
~мага 10 2 15 3
~маид 14 -3 16 -4 18 9
~малю 5 -5 12 14 14 -6 16 21 18 -14
~мана 14 13 16 -3 18 -3
~мані 1 4 14 -2 18 4
~мари 4 2 9 -2 10 -2 18 3
~мати 4 3 5 2 13 2 14 -2 15 -2 16 -2 18 4
~матк 14 -2 16 3
~мато 6 3 14 -2 18 3
~маши 2 10 5 -3 6 -3 8 -2 9 -3 10 -2 13 4 15 -2 16 -2 17 4
~має> 1 2 5 -2 6 -2 7 -2 8 4 9 10 10 5 11 9 12 -5 13 2 14 -4 15 -2 16 -4 17 -2 18 -6
~маєт 6 9 12 2 18 -4
~мене 3 3 18 -2
~мені 4 2 18 6
~мерд 12 -2 16 8 18 -3
~мерз 6 -3 9 -3 11 14 13 3 14 7 18 -9
~меры 6 2 9 -2 12 5 16 -2 18 4
~мешк 0 2 12 4 14 -6 18 10
~мива 9 12 18 -5
~миик 1 2 7 8 9 -6
~мика 8 6 9 -3 10 23 13 2 14 -8 15 -3 16 -2 18 -8
~мину 1 2 4 -2 7 -2 9 11 10 3 14 -2 18 -6
~мити 7 -5 9 8
~мить 1 3 11 6 17 -3 18 -2
~мкне 12 7 18 -2
~мкну 8 4 9 2 11 4 14 -3
~млі> 2 9 7 28 10 -4 14 -3 15 -2 16 -3 18 -13
~мнат 7 10 8 -3 9 -3 14 5 18 -2
~мнии 0 -4 9 5 14 -3 16 6 18 -2
~мно> 5 2 10 -2 18 7
~мобі 5 -4 6 3 12 2 14 -4 18 8
~мови 7 3 14 -2 18 4
~мово 10 2 15 3
~мову 5 4 14 2 16 -2 18 2
~мовч 6 4 14 -6 18 6
~могу 4 2 9 2 14 -2 16 2
~може 4 -3 6 10 12 3 14 -6 16 -3 17 2 18 2
~можл 4 -2 5 -2 7 -4 9 4 16 3 18 3
~можн 6 -5 8 4 9 6 14 9 16 -2 18 -2
~можу 0 3 2 3 5 3 7 2 9 -4 13 -2 16 -8 18 10
~можі 3 3 5 3 12 -3 17 -3 18 9
~мок> 5 2 8 7 14 -6 15 9 18 -4
~мом> 2 2
~монт 6 -3 7 -6 9 3 12 3 14 16 17 6 18 -10
~море 4 3 11 2 15 2 18 2
~моро 7 -3 12 2 13 4 18 4
~морі 4 -2 7 9 9 -4 16 8 18 -4
~мося 11 2 14 -2 18 4
~мофо 2 -5 9 -2 15 15 18 -2
~моя> 3 2 16 -2 18 5
~моє> 10 2 15 2 18 4
~мпа> 10 11 12 -4 18 -2
~мпан 12 2 14 -2 18 4
~мпоч 10 10 18 -4
~муси 5 2 18 2
~мяч> 6 -3 7 -3 9 2 12 4 18 8
~міг> 7 3 14 -2 18 4
~між> 5 24 9 -2 10 -2 12 -3 14 -2 16 -2 18 -8
~міни 7 3 10 2 11 -2 12 2 18 -3
~мінн 13 2 18 3
~міно 6 2 11 -2 12 2 16 -2 18 3
~міст 9 -3 10 -2 16 3 18 3
~міся 3 -2 7 -2 9 11 10 2 14 2 18 -4
~міти 9 8 18 -2
~мітт 1 7 4 -2 9 -2 14 -2 16 15 18 -7
~міхн 4 2 6 3 7 -2 14 -2 15 2
~мішу 9 6 18 -2
~нав> 4 2 9 -2 10 -2 18 3
~наве 2 6 17 -2
~над> 9 4 14 -2 16 4 18 -2
~нада 5 3 7 -3 9 -4 16 -2 18 9
~налі 7 4 9 3 15 -2 16 -2 17 4 18 -2
~нам> 0 15 3 -2 7 -5 8 3 9 7 11 -9 14 -2
~нане 10 2 15 3
~напи 7 3 9 -3 16 -2 18 4
~нара 7 -3 9 -7 13 2 15 2 17 2 18 8
~наро 2 7 17 -2
~нас> 5 11 7 5 9 3 10 -2 12 -3 13 -2 14 -3 16 -2 18 -4
~наси 3 -5 6 -2 18 6
~наті 7 8
~нах> 7 3 14 2 16 -2 18 -2
~нахи 6 4
~нашо 2 3 9 -2 11 -2 14 2 18 2
~наю> 1 2 2 2 13 -2 14 -2 18 4
~нає> 18 3
~недо 14 16 16 4 18 -13
~неза 6 -11 14 -5 16 12 18 5
~нема 1 3 3 -2 7 -2 9 12 11 11 14 -3 15 -2 16 -3 17 -2 18 -6
~немо 4 -2 5 -2 7 -4 9 2 11 14 16 2 18 -3
~ненн 1 2 4 -2 15 2 18 5
~нень 1 3 4 -3 10 3 14 -2 18 3
~нені 16 9 18 -5
~неод 18 2
~непр 0 2 4 -2 9 5 11 -2 14 -3 16 6 18 -2
~нет> 6 -3 9 11 10 7 11 -3 12 4 14 -5 16 -3 17 2 18 -3
~неі> 18 6
~нив> 16 2 18 2
~нивс 0 3 11 -2 14 2 16 -3 18 4
~нижк 8 3 15 -2 18 3
~нии> 0 -3 5 -3 10 -3 12 5 15 9 16 2 18 -7
~ник> 0 -4 2 -2 9 -3 10 3 13 5 15 11 18 -7
~ника 0 2 16 2
~нико 9 2
~нити 7 2 11 -2 12 2 16 -3 18 5
~нить 10 2 15 6 18 -3
~них> 10 2 15 3
~нка> 4 4 7 -3 9 4 11 -2
~нкам 11 2 16 -2 18 6
~нки> 0 6 3 4 4 -5 11 -2
~нку> 3 -2 6 3 7 -3 9 3 10 -2 11 -4 12 5 14 -5 17 9
~нних 10 2 15 3
~нно> 14 -6 18 10
~нну> 14 -5 18 5
~ння> 2 2 4 -2 7 -2 9 3 10 2 11 4 14 -2
~нні> 7 -3 9 4 14 9 16 -3 18 -3
~нніи 9 2 14 5 18 -5
~нови 1 -2 2 -2 14 3 16 2 18 4
~новл 0 -5 13 2 17 2 18 3
~новн 14 -4 16 4 18 7
~ново 6 2 11 -2 12 2 16 -2 18 3
~нову 0 2 11 -3 17 -2 18 8
~ного 6 -2 14 14 18 -6
~нок> 9 7 15 4 18 -3
~ному 6 8 7 2 9 -3 14 5 16 -2 18 -5
~нора 18 2
~ночі 2 -2 9 -2 10 2 14 -5 15 -3 17 20 18 -5
~ною> 3 3 4 2 7 3 9 -7 16 3 17 -3
~ноі> 2 15 13 -9 18 -2
~нств 15 3
~нсул 7 -2 12 2 14 2 18 4
~нтан 7 30 10 -3 14 -3 16 -2 18 -12
~нту> 6 -3 7 -4 9 3 14 11 18 -4
~нув> 2 2 7 2 9 -3 10 2 14 -2 17 3 18 2
~нувс 2 2 6 4 7 -2 9 -2 10 -2 14 -2 16 -2 17 -2 18 8
~нуит 5 -2 6 2 12 3 14 -3 18 5
~нула 9 18 18 -8
~нуле 1 3 4 -3 10 3 14 -2 18 3
~нули 5 16 9 3 14 -2 18 -9
~нуло 7 -2 9 11 16 2 18 -8
~нуть 0 -2 11 5 14 -2 18 4
~нуща 10 2 15 3
~нує> 9 -2 14 2
~нфор 1 -10 13 13
~нце> 5 2 10 -5 18 8
~нці> 12 3 14 -2 17 -2 18 6
~нців 0 2 6 -2 14 -4 18 9
~нчик 14 -3 16 -4 18 9
~ншог 18 5
~нька 13 2 14 5
~ньки 9 6 14 -5 15 5 18 -3
~ньку 2 7 17 -2
~нять 6 2 16 -2 18 6
~няют 5 -3 6 -2 8 -2 13 2 18 11
~няєт 4 2 6 -2 14 15 18 -8
~ніг> 16 3
~ніи> 6 -2 7 6 10 -3 12 2 13 3 14 11 16 -2 17 -2 18 -8
~ніта 7 5 9 4 18 -4
~ніть 5 9 12 -4 14 -4 15 17 16 -2 18 -6
~ніх> 2 3 11 -2 12 2 14 2
~ніхт 1 -2 9 -2 12 -3 14 -2 16 4 18 10
~нічо 10 2 15 2 18 4
~ніше 7 3 9 -3 16 -2 18 4
~нія> 12 2 14 -2 18 4
~обак 5 2 9 -2 12 -3 14 2 17 14 18 -5
~обал 1 -2 9 2 18 2
~обив 3 -13 6 -3 10 3 16 2 17 -4 18 18
~обил 3 10 17 -2 18 -3
~обле 7 -2 14 7 15 2
~облу 14 3 16 -2
~обот 9 -2 14 2 18 3
~обра 6 -2 10 2 14 -3 17 3 18 4
~обри 2 3 6 3 14 -3
~обро 14 -4 16 3 18 5
~обры 6 3 14 2 18 2
~обрі 6 -4 14 5 16 4 18 -2
~обус 0 3 11 -2 14 2 16 -3 18 4
~обіл 5 -4 6 3 14 8 18 3
~обіц 10 2 16 -2 18 2
~ова> 11 -2 14 19 15 -2 16 -2 18 -8
~оваг 12 4 14 -3
~ован 4 -3 9 2 16 -2 18 3
~овго 6 3 7 -4 9 2 10 -3 14 -6 18 11
~овер 1 9 5 15 6 3 9 -4 11 -2 12 8 14 -3 15 4 16 -6 17 -2 18 -15
~овии 0 -3 1 -2 9 -2 13 2 14 -2 16 4 18 3
~овил 9 2
~овин 7 4 9 5
~овит 7 3 14 5
~овка 11 -2 13 6
~овле 18 3
~овля 0 -5 13 2 17 2
~овні 14 -3 16 4 18 3
~ово> 9 2 10 -2 11 -2 12 2 14 -2 16 -2 18 5
~овод 1 9 4 -2 7 -3 9 4 10 -2 18 -2
~овор 3 -5 6 -2 9 12 11 -2 12 4
~овоі 10 2 14 -3 15 7
~овпа 2 3 6 -12 16 13
~овпч 9 3
~овто 0 4 12 2
~ову> 0 2 6 8 10 -3 11 -3 15 -2 16 -3 17 -2 18 6
~овча 6 4 14 -6 18 6
~ові> 6 10 10 -3 14 -2
~овід 1 2 5 2 7 -4 9 4 13 -2 15 3 16 -4 18 5
~овіи 13 3
~овік 3 2
~овір 7 -2 11 2 16 2
~ога> 7 2 9 -4 14 13 16 -2
~оган 0 15 4 4 7 -2 9 6 11 -9 13 5 14 -3 18 -8
~оги> 2 3 6 3 14 -3
~ого> 3 -2 5 -4 7 -2 12 4 14 2 16 3 18 6
~огов 7 -2 9 2 11 2 16 2
~огол 2 5 9 3 10 -2
~огор 6 -7 14 15 18 -2
~огро 16 9
~огу> 4 2 10 10 14 -6 16 5 18 -2
~ода> 2 2 7 13 9 11 10 -2 14 -2 18 -13
~одам 7 4 9 -3 12 4
~одах 0 -2 9 -2 16 14 18 -6
~одаю 6 2 7 3 8 -2 10 -3 15 -2 16 5 17 -2 18 6
~оден 10 3 18 -2
~оди> 2 -2 3 -2 7 -2 9 11 11 8 18 -6
~одил 2 5 7 -2 13 6 17 -2 18 -2
~один 5 27 12 -7 14 -2 18 -7
~одит 2 11 6 -2 7 -9 9 11 10 3 12 3 13 -7 14 -2 16 2 18 -4
~одка 1 2 10 -2
~одни 11 2 13 -2 18 4
~одно 11 2 18 2
~одні 11 2
~одо> 14 -2 16 3
~одоб 1 -2 9 2 18 2
~одом 6 3 10 2 16 -2
~одою 7 -2 16 4
~одра 3 3 9 2 18 -2
~оду> 2 -3 4 -2 7 -8 9 12 10 2 11 -3 15 2 18 3
~одят 5 -2 6 5 9 2 10 -2 12 8 14 6 16 -3 18 -9
~оді> 1 8 7 2 9 -4 14 -3 16 -3 18 5
~одів 0 -3 6 2 14 -3 16 -4 18 12
~одіі 13 2 17 2 18 2
~оект 9 -3 16 3 18 4
~ожа> 6 -8 14 14
~оже> 4 -3 6 10 9 -2 12 3 14 -6 16 -3 18 4
~ожеж 1 -6 12 -2 14 3 18 10
~ожен 1 5 2 -2 7 5 10 -2 14 -2 18 -2
~ожив 7 2 9 -3 15 5 18 4
~ожли 4 -2 5 -2 7 -4 9 4 16 3 18 3
~ожна 6 -5 8 4 14 7 18 3
~ожно 9 8 14 3 18 -6
~ожу> 0 3 2 3 5 2 7 2 9 -4 13 -2 16 -4 18 4
~ожут 16 -5 18 6
~ожує 3 2
~ожіт 3 3 5 3 12 -3 17 -3 18 9
~оза> 6 3 7 -3 12 2 18 5
~озби 0 -2 6 -3 14 4 16 4
~озви 9 -3 16 3 18 4
~озет 2 4 10 4
~озир 6 5
~озпо 7 -4 9 5 15 3
~озум 13 2 14 -2 18 5
~озі> 7 2 14 11 18 -5
~озіб 0 -3 6 3 14 -2 18 3
~озір 7 -2 9 2 11 2 16 2
~оиле 11 2
~оказ 18 3
~окар 10 2 15 3
~окин 18 4
~окла 7 3 9 -3 16 -2 18 4
~оку> 0 -3 5 -3 16 2 18 7
~оків 9 -2 14 17 16 -3 18 -4
~олда 1 5 14 -2 18 4
~олем 4 2 9 -2 10 -2 18 3
~олен 2 5 10 -2
~оли> 0 -3 1 -2 2 4 7 -5 9 8 12 2 14 -3 15 -2 18 6
~олис 15 2 16 -2 18 4
~олов 3 2 6 10 14 -3 18 -3
~олог 6 3 14 -4 18 3
~олод 9 3 11 2 13 4 14 -2
~олон 0 7 4 -4 7 -2 9 4 11 -3
~олю> 1 5 14 -2 18 4
~ома> 6 -2 8 -2 10 -2 14 -3 16 10 18 4
~оман 1 5 14 -2 18 4
~омат 10 2 18 3
~омоб 5 -2 18 4
~омог 5 -2 9 9 10 -2 12 3 13 -2 14 -2 17 -2
~омож 3 3 5 3 12 -3 17 -3 18 9
~омор 5 3 7 7 9 -2 14 -3 16 -2 18 4
~омоф 2 -5 9 -2 15 15 18 -2
~омпа 12 2 14 -2 18 4
~ому> 5 -4 6 9 9 -3 10 -2 11 -3 12 4 14 3 16 -3 17 -2
~оміс 9 -3 14 2 18 7
~оміт 9 -2 18 4
~она> 2 5 3 3 4 15 6 -8 14 -6 15 -2 16 2 17 -4
~онан 10 2 15 3
~они> 3 -8 6 -2 10 3 17 -3 18 9
~онив 16 2 18 2
~онит 14 -2 15 6 16 -2
~онка 7 -2 9 4 11 -2
~онно 14 -6 18 6
~онну 14 -5 18 5
~онні 14 9 16 -3 18 -3
~оноч 15 -2 17 8
~онсу 6 -2 7 -2 12 2 14 2 18 2
~онт> 7 -2 9 2 17 9 18 -3
~онта 7 29 9 -2 10 -3 14 5 15 -2 16 -2 17 -2 18 -14
~онту 6 -3 7 -4 9 2 12 4 14 11 18 -5
~ону> 6 -5 9 -3 14 6 16 5 18 3
~онуи 5 -2 6 2 12 3 14 -3 18 5
~онфо 1 -10 13 13
~онце 5 2 10 -5 18 8
~оньк 2 6 13 2 17 -2 18 2
~оня> 15 2 16 -2 18 4
~оні> 1 3 4 -2 6 -6 14 3 16 2 18 6
~опал 11 8 14 -2 16 7 18 -6
~опер 7 -2 10 3 15 2
~опец 2 2 6 3 9 -2 10 -2 18 3
~опла 14 -2 16 3 18 2
~опле 14 2
~опну 5 16 7 3 9 -3 14 -2 18 -7
~опом 3 2 9 3 10 -2 12 -2 13 -2 14 -3 15 -2 17 -4 18 9
~ора> 14 -2 17 3 18 5
~ораз 9 4 18 2
~орва 7 9 9 -3 14 -3
~орем 4 3 15 2 18 3
~ори> 5 2 14 -2 17 2 18 6
~орив 3 -2 7 -7 9 11 11 -2 14 9 18 -5
~орид 1 19 9 -3 10 5 14 -3 16 -4 18 -8
~орик 14 -2 16 3 18 3
~орит 1 2 2 -3 10 -2 12 4 13 10 18 -3
~орищ 1 5 7 3 9 -2 10 -5
~орка 1 -10 2 7 13 7
~орог 2 2 10 12 14 -2 18 -5
~орож 6 -8 9 -2 12 2 14 23 16 -2 18 -7
~ороз 9 -2 13 3 14 9 16 -2
~ором 13 2 17 2 18 2
~орят 9 13 11 -3 18 -5
~оряч 9 14 11 -3 18 -5
~орі> 1 10 2 -2 3 2 6 -3 7 14 9 -5 10 6 11 -2 14 4 15 11 16 -2 17 -2 18 -23
~орів 3 -5 6 -2 18 6
~орід 4 -2 9 -2 16 9 18 -2
~оріж 6 -8 14 3 16 18 18 -6
~оріл 1 5 10 8 13 -3 15 2 16 -2 18 -3
~осві 10 3
~осен 13 2 18 3
~осил 3 2 16 -2 18 5
~осим 6 2 9 3 11 -2 12 4 14 12 16 -6 18 -6
~осип 14 -2 15 8 16 12 18 -12
~оск> 14 -6 18 6
~ослу 9 -2 14 3 18 2
~оста 0 -2 9 5 13 2 14 -2 16 -2 18 4
~осто 7 3 8 -2 14 4 18 5
~ості 0 2 10 2 12 2 18 -2
~ось> 1 12 3 -4 5 -2 6 5 9 -2 10 -5 11 -2 12 2 13 -2 14 -3 15 -2 16 3 17 -3 18 2
~ося> 1 -3 7 -3 9 -2 18 14
~осі> 7 -2 14 -2 16 -2 17 2 18 5
~осів 6 -4 14 5
~отве 6 -2 10 2 14 -3 17 3 18 4
~отел 11 13 18 -6
~оти> 2 5
~ото> 6 2 7 3 8 -2 10 -3 15 -2 16 5 17 -2 18 6
~отоп 7 3
~отрі 4 2 6 -2 11 -3 12 2 18 3
~оту> 9 -2 18 4
~отуа 5 -2 6 -2 7 -2 8 -2 14 10 16 -3 18 3
~отік 7 3 9 6 14 -2 18 -4
~отім 4 2 6 3 7 -2 14 -2 15 2
~офар 14 16 18 -7
~офон 2 -5 9 -2 15 15 18 -2
~охи> 15 5 18 -3
~охил 6 -6 14 18 18 -5
~оча> 10 2 15 2
~очит 8 3 15 -2 18 3
~очка 10 7 12 2 18 -5
~очу> 7 -2 9 2 11 2 16 2
~очі> 1 16 2 -2 7 -3 9 -3 14 -7 15 -3 16 -4 17 17 18 -6
~ошко 6 -4 14 9
~ошто 15 5 18 -2
~ошу> 0 -3 7 -4 9 4 18 12
~ощу> 7 2
~ояк> 11 4 13 -2
~ояку 7 3
~ояла 4 3 6 2 13 2 14 -2 15 -2 16 -2 18 3
~оясн 1 3 4 -2 9 2 10 3 14 -3
~оять 5 -3 10 3 13 2 18 5
~оіде 9 2
~оіжд 5 -2 6 -3 12 8 14 3 18 -2
~оіть 5 7 7 -3 9 3 14 15 16 -2 18 -14
~оіха 4 -3 5 -3 8 -2 10 2 13 2 18 9
~пав> 4 14 6 -10 15 2 16 -2 18 2
~пада 6 12 10 7 12 3 14 -2 16 -5 18 -6
~пала 2 4 4 10 6 -2 16 -2 18 -4
~пале 9 -2 11 7 12 3 14 6 18 -8
~пали 1 -2 3 2 7 -9 9 2 14 9 16 5
~палю 11 7 12 -2 13 2 18 -3
~пані 12 2 14 -2 18 4
~парк 4 -3 7 11 14 -2
~пах> 0 -2 6 -10 9 4 14 -3 16 17 18 -2
~пахн 0 3 18 -2
~пают 14 3 16 -2
~пає> 2 2
~пеки 1 -2 14 2 16 2
~пер> 1 2 16 -3 18 4
~пере 2 3 3 -3 5 -2 6 -3 7 3 9 -3 10 12 11 -2 13 -2 16 2 17 -2 18 3
~пери 6 2 14 10 16 -2 18 -6
~петч 9 8 11 -2 12 4 18 -3
~пець 2 2 6 3 9 -2 10 -2 18 3
~пила 14 3 16 -2
~пиля 16 2
~пиня 4 3 12 2
~писа 0 2 7 2 9 -3 16 -3 18 9
~пись 5 3 10 2 14 2 15 2 16 -2
~пита 14 -4 16 2 17 2 18 2
~пить 0 6 12 2 14 3
~пишу 14 -2 16 3 18 3
~пла> 7 -3 9 2 11 3 18 -2
~плав 7 9 9 -2 18 -2
~план 1 -13 9 -3 14 15 18 9
~плат 14 -2 16 3
~плач 9 -2 14 3 18 2
~плен 14 2
~плив 4 3 15 2 18 3
~плит 0 2 1 2 6 -4 10 -2 12 -2 13 3 14 16 16 -3 18 -5
~пнул 5 16 14 -2 18 -7
~поби 3 -4 6 -3 10 3 16 2 17 -5 18 11
~побі 14 14 18 -6
~пова 12 4 14 -3
~пове 1 9 5 15 6 3 9 -4 11 -2 12 8 14 -3 15 4 16 -6 17 -2 18 -15
~повн 7 2 9 -3 16 8 18 -3
~пові 5 2 7 -4 9 4 13 -2 15 3 16 -4 18 5
~пога 0 15 4 4 7 -2 9 6 11 -9 13 5 14 -3 18 -8
~погр 3 11 17 -2
~подо 1 -2 9 2 18 2
~поді 13 2 14 -2 18 5
~поже 1 -6 12 -2 14 3 18 10
~поза 6 3 7 -3 12 2 18 5
~пока 10 2 15 2 18 2
~поле 4 2 9 -2 10 -2 18 3
~помо 3 2 9 7 10 -2 12 -3 13 -2 14 -3 15 -2 17 -4 18 7
~помі 9 -2 18 4
~попе 7 -2 10 3 15 2
~поси 3 2 4 -2 14 -2 16 10
~посл 9 -2 14 3 18 2
~пост 0 2 9 6 12 2 18 -3
~потр 4 2 11 -3 12 2 14 3 18 2
~поті 4 2 6 3 7 -2 14 -2 15 2
~пофа 14 16 18 -7
~похи 6 -6 14 18 18 -5
~почк 10 10 18 -4
~пошк 6 -4 14 9
~пошт 15 5 18 -2
~пояс 1 3 4 -2 9 2 10 3 14 -3
~прал 2 19 9 -2 10 -4 18 -5
~прац 7 -2 10 3 12 4 13 4 14 -4 18 -2
~пред 9 5 16 3
~приб 1 -3 6 6 7 2 9 -2 16 8 18 -4
~прии 10 10 18 -2
~прин 6 2 16 -2 18 6
~прип 4 -3 9 2 14 -2 18 4
~приє 0 -4 9 5 14 -3 16 6 18 -2
~про> 1 4 7 -9 9 14 14 -3 18 3
~пров 1 10 2 -2 4 -2 6 3 10 -2 18 -2
~прое 9 -3 14 3 16 3 18 2
~прож 7 2 9 -3 15 5 18 4
~прок 4 14 14 -2 18 -2
~прор 3 -2 7 4 9 7 11 -4 14 7 18 -5
~прос 7 2 9 2 11 -2 12 4 14 11 15 7 16 -6 18 -11
~прот 7 3 9 6 14 -2 18 -4
~проч 8 3 15 -2 18 3
~прош 0 -3 7 -4 9 4 18 12
~проі 4 -3 5 -4 6 -3 8 -2 10 2 12 6 16 -2 18 7
~птом 2 2 14 2 18 2
~пуст 5 3 11 5 13 -2
~пчик 4 15 6 -12 9 2
~пято 1 2 7 2 9 -3 12 3 14 -2 15 4 18 2
~пів> 5 14 18 -9
~під> 1 12 6 4 7 34 9 -10 10 -3 11 -2 14 -6 15 -2 16 -2 18 -17
~підв 2 -2 7 -2 14 7 15 -2 16 3 17 -2 18 8
~підл 9 -3 14 10 16 2 18 -4
~підп 0 2 1 -3 6 -2 10 -3 13 3 14 -4 16 3 18 4
~підт 9 2
~піді 2 -2 7 -3 8 9 18 -2
~пізн 0 3 11 -2 14 2 16 -3 18 4
~післ 6 -3 7 -9 9 3 14 12 16 3 18 3
~пішл 6 2
~пішо 1 4 6 2 7 -3 10 -2 11 4 13 -4 14 -4 16 -2 18 10
~разд 14 4 16 -2
~разо 5 2 6 2 14 -3 18 4
~разу 3 3 9 4 18 -3
~разі 16 3 18 2
~раио 9 -3 16 3 18 4
~рако 7 4 9 5 18 -5
~ралк 2 8 13 -2 18 -2
~раль 2 14 9 -2 10 -4 13 2 18 -4
~ран> 7 3 9 5 18 -3
~рана 7 -4 9 7 18 -2
~ранк 3 -3 14 -2 17 16 18 -5
~ранн 10 2 15 2
~ранц 16 2 18 2
~рапт 2 2 14 2 18 2
~рати 0 -3 5 4 6 7 7 7 14 -4 16 -5
~раху 7 -3 9 -6 13 2 17 2 18 8
~рацю 7 -2 10 3 12 4 13 4 14 -4 18 -2
~раше 18 4
~рашн 10 5 18 -2
~раща 6 -2 10 2 14 -3 17 3 18 4
~раін 0 -3 5 -3 16 2 18 4
~рба> 14 6 16 -2
~рвал 7 14 9 -7 14 -3
~рван 8 6 14 -5
~рват 7 -2 9 2 11 2 16 2
~рдит 12 -2 16 8 18 -3
~реаг 18 3
~реба 10 2 14 27 16 -10 18 -8
~рева 16 -8 18 10
~рево 3 2 6 3 14 9 16 -9 18 -4
~реві 1 -2 14 2 16 2
~рего 3 -5 6 -2 10 7 18 3
~редз 14 -2 16 -2 18 8
~реди 5 6 12 4 18 -3
~редн 10 2 15 3
~редс 9 -3 16 3 18 4
~реду 0 3 2 4 9 7 13 -2 16 -4
~режи 0 -3 5 -3 16 2 18 4
~рез> 3 -2 4 -3 5 -2 6 2 7 2 9 7 10 -2 14 -2 18 3
~реи> 1 14 10 -2 11 4 12 -2 14 -2 16 -2 17 -2
~рекр 7 4 9 -5
~рем> 4 3 15 2 18 3
~ремо 6 -3 7 -6 9 3 12 3 14 16 17 6 18 -10
~реть 10 3
~реті 7 2 8 2 9 5 14 -2 16 -2 18 3
~речі 7 8 9 -2 14 2 16 -3 18 -2
~рея> 11 5 17 -2
~реі> 11 3
~ржав 7 -6 9 10 18 -2
~риби 16 4
~рибр 6 7 16 -5
~рив> 3 -2 9 13 11 -2 14 -2 18 -5
~рива 5 2 7 4 12 -3 14 3 18 2
~ригн 2 2 14 2 18 2
~ридо 1 19 9 -3 10 5 14 -3 16 -4 18 -8
~ризу 0 -3 5 -3 16 2 18 4
~рии> 2 3 6 3 14 -3
~рииш 10 10 18 -2
~рик> 10 11 18 -5
~рики 14 -2 16 3 18 2
~рила 6 3 14 10 16 -2 18 -6
~рили 1 2 4 -2 15 2 18 5
~рима 6 7 8 6 10 -2 14 -7 15 -2 16 -3 17 10
~ринк 12 2 14 -2 18 4
~ринь 15 5 18 -2
~риня 6 2 16 -2 18 6
~рипа 4 -3 9 2 14 -2 18 4
~рити 7 3 9 -3
~рить 1 2 2 3 10 -4 13 10 15 -6
~ричи 3 4 4 2 5 5 15 -2 18 -3
~рищі 1 5 7 3 9 -2 10 -5
~риєм 0 -4 9 5 14 -3 16 6 18 -2
~рка> 1 -10 10 -2 13 14 14 13 15 -2 18 -7
~рков 4 -3 9 2 14 -2 18 4
~рмін 6 2 11 -2 12 2 16 -2 18 3
~рнен 1 2 4 -2 15 2 18 5
~рнув 2 2 14 2 18 2
~роби 18 7
~робл 10 2 15 2 18 4
~робо 9 -2 14 2 18 3
~рово 1 9 10 -2 18 -3
~рові 10 -2 18 5
~роги 2 3
~рого 14 -3 16 3 18 5
~рогу 10 13 14 -5 18 -3
~роди 2 7 17 -2
~роек 9 -3 16 3 18 4
~рожа 6 -8 14 14
~рожи 7 2 9 -3 15 5 18 4
~рожу 9 -2 14 3 16 -2 17 2 18 5
~роз> 6 3 7 -3 12 2 18 5
~розб 0 -2 6 -3 14 4 16 4
~розв 9 -3 16 3 18 4
~розе 2 4 10 4
~розп 7 -4 9 5 15 3
~розу 13 2 14 -2 18 5
~розі 0 -3 6 2 14 7 18 -2
~рок> 6 6 18 -3
~роки 4 14 9 2 14 -2 16 -2 18 -2
~рокі 9 -2 14 17 16 -3 18 -4
~ром> 6 -3 10 3 14 8
~рома 1 5 14 -2 18 4
~рорв 7 9 9 -3 14 -3
~рори 3 -3 7 -3 9 3 11 -3 14 10 18 -3
~роси 6 2 9 3 11 -2 12 4 14 12 16 -6 18 -6
~рост 0 -3 7 2 9 -2 13 2 14 -4 15 14 18 -4
~росі 6 -4 14 5
~роти 2 5
~роту 5 -2 6 -2 7 -2 8 -2 14 10 16 -3 18 3
~роті 7 3 9 6 14 -2 18 -4
~рохи 15 5 18 -3
~рочи 8 3 15 -2 18 3
~рошу 0 -3 7 -4 9 4 18 12
~рою> 6 3 7 -3 13 2 18 3
~роі> 4 3 15 2 18 3
~роід 9 2
~роіж 5 -2 6 -3 12 8 14 3 18 -2
~роіх 4 -3 5 -3 8 -2 10 2 13 2 18 9
~рсі> 1 9 6 5 9 -3 14 -3 15 3 16 -6 18 -2
~ртал 18 5
~ртаю 4 2 18 5
~ртир 0 6 7 -2 8 8 9 5 10 -2 11 -7 14 -7 15 3
~руба 9 4 18 -3
~руби 0 2 4 -2 9 8 13 -2 14 8 18 -7
~рубу 7 5 14 -2
~руги 11 2 12 2 16 -2 18 4
~рудн 7 -3 12 3 14 -2 16 4
~руль 6 4 16 -2
~румо 2 2
~руть 4 3 6 2 13 2 14 -2 15 -2 16 -2 18 3
~рхам 5 19 12 -2 18 -10
~рху> 1 2 5 -2 12 4 16 -2 17 19 18 -14
~рце> 7 3 14 -2 18 4
~рыи> 6 3 14 2 18 2
~ряг> 12 2
~рягл 5 9 18 -5
~ряд> 3 -4 6 -2 7 2 14 2 18 6
~рять 17 9 18 -5
~рях> 8 3 14 -4 15 18 18 -8
~ряча 7 2 9 4 18 -2
~ряче 9 16 11 -3 16 -2 18 -5
~рячо 3 -3 9 3 11 11 18 -5
~рібн 4 2 6 -2 11 -3 12 2 18 3
~рів> 3 -5 6 -2 18 6
~рід> 4 -2 9 -2 16 9 18 -2
~ріжк 6 -3 14 -2 16 18 18 -6
~різа 6 -2 14 4 16 3 18 -2
~різк 3 2 14 -2 16 2 18 4
~різь 0 -3 13 2 18 5
~ріин 6 -2 9 2 14 6 16 -3
~ріла 1 4 10 8 13 -3 15 2 16 -2 18 -2
~рісн 9 18 12 2 16 -2 18 -9
~річк 5 2 9 -2 10 -5 18 8
~ріше 10 2 14 -2 17 2
~ріщи 2 -11 6 5 11 -2 15 13
~рія> 7 3
~ріє> 1 10 9 -2 11 -2 13 3 14 13 16 -7 18 -6
~сад> 2 2 6 3 9 -2 10 -2 14 5
~саит 7 3 9 -3 16 -2 18 4
~сала 0 3 6 -2 14 -2 18 5
~саме 5 5 7 2 9 -2 10 -2 11 2 16 -2 18 7
~само 3 -3 17 7 18 2
~сано 7 3 9 -3 16 -2 18 4
~сают 6 -7 16 10
~свят 17 2 18 4
~світ 1 3 9 -2 10 22 12 4 14 -6 16 -2 18 -9
~сени 13 2 18 3
~сере 0 3 2 4 5 6 12 3 13 -2 14 -2 16 -4
~серц 7 3 18 3
~силк 3 2 16 -2 18 5
~силь 3 -5 4 2 6 -2 7 2 18 5
~симо 5 10 6 2 9 3 11 -2 12 4 14 5 16 -6 18 -8
~сипа 4 -2 6 7 7 -10 9 2 14 11 18 -5
~сить 6 -9 9 3 16 10
~сифо 9 2
~ска> 14 7 18 3
~скар 4 3 15 2 18 3
~скла 7 -2 9 9 14 -4 16 5 18 -5
~скло 6 6 14 -2 16 5 18 -4
~скри 2 7 6 -2 14 9 15 -3 17 -3 18 -3
~скрі 0 -3 13 2 18 5
~сла> 2 -3 6 4
~слаб 9 5 18 -2
~слиз 14 -2 16 17 18 -7
~слов 6 10 7 3 14 -2
~слуг 9 -2 14 3 18 2
~сля> 6 -3 7 -9 9 3 14 12 16 3 18 3
~смер 12 -2 16 8 18 -3
~смор 4 -2 9 -2 16 9 18 -2
~сміт 1 8 4 -2 9 6 14 -2 16 13 18 -11
~сміх 4 2 6 3 7 -2 14 -2 15 2
~снен 1 3 4 -3 10 3 14 -2 18 3
~сном 6 10 14 7 18 -8
~снув 2 2 10 2 14 -2 17 3 18 2
~снул 9 18 12 2 16 -2 18 -9
~сні> 2 7 17 -2
~сніг 16 4
~соба 5 2 9 -2 12 -3 14 2 17 14 18 -5
~солд 1 5 14 -2 18 4
~сонц 5 2 10 -5 18 8
~спал 2 3
~спет 9 8 11 -2 12 4 18 -3
~спил 16 2
~спла 9 -2 14 3 18 2
~спод 1 -2 14 -2 18 6
~став 9 -3 10 -5 14 -2 16 2 18 11
~стал 2 2 7 -4 9 -3 10 2 17 2 18 11
~стан 0 -4 6 -2 13 2 14 7 16 -2 17 2
~стар 7 2
~стаю 0 -3 13 2 18 6
~ство 3 -5 6 -2 18 6
~стві 15 3
~стел 2 -2 6 5 7 7 9 -2 14 15 18 -11
~сти> 7 -2 9 8 14 3 18 -4
~стиг 7 25 9 -3 14 -4 16 -2 18 -7
~стин 0 2 6 -5 14 2 18 5
~стир 2 4
~сто> 2 -3 7 3 9 -4 10 4 14 -2 16 2 18 2
~стов 2 3 6 -11 9 2 16 11
~стом 18 3
~стор 8 3 14 -2 16 3 18 2
~стоя 5 -3 7 3 9 -3 11 2 14 5
~стоі 5 5 6 -2 7 -2 8 -2 9 4 14 11 18 -5
~стра 10 6 18 3
~стри 2 4 10 -2 17 3 18 -2
~стро 9 2 10 -3 14 -2 15 15 16 -2 18 -5
~стру 2 2
~стря 5 8 18 -5
~стці 11 4 16 2
~сть> 1 20 7 -3 10 -3 14 -4 18 -7
~стя> 1 -3 16 8 18 2
~стіи 0 2 10 2 12 2 18 -2
~стік 4 3
~стіл 5 -3 12 2 18 6
~стін 6 12 9 -3 10 -2 11 -2 14 5 15 -2 16 9 18 -13
~суди 3 -5 6 -2 18 6
~судо 1 2
~суль 7 -2 12 2 14 2 18 4
~сусі 1 9 3 2 6 -3 7 2 9 -3 14 -2 17 6
~сутн 7 -2 9 13 11 -3 18 -2
~сфал 6 -3 14 8 18 -2
~сход 7 -2 9 3 10 -2 12 2 16 11 17 -2 18 -6
~ська 4 3 6 2 13 2 14 -2 15 -2 16 -2 18 3
~сьмо 5 3 10 2 14 2 15 2 16 -2
~сьог 4 2 18 5
~сьом 5 -2 9 4 11 -2 12 5 18 -2
~сять 14 2 18 3
~сяць 3 -3 7 -2 9 11 10 2 18 -4
~сяця 9 2 14 3
~сяял 18 6
~сів> 6 -4 14 5
~сід> 3 -7 6 -3 10 3 16 2 18 8
~сіда 5 2 10 -5 18 8
~сіди 17 9 18 -2
~сідк 3 11 16 -3 17 -2 18 -3
~сідн 16 -2 18 3
~сіді 1 12 7 4 9 -3 14 -3 17 3 18 -8
~тава 5 2 10 -5 18 8
~тави 9 -3 16 3 18 5
~так> 5 2 7 -6 10 4 14 9 16 -2
~тала 8 3 15 -2 18 3
~тали 18 5
~тало 9 -4 14 -2 17 2 18 14
~там> 1 4 2 -2 7 4 12 -3 14 -3 18 2
~тан> 7 30 10 -2 14 -3 16 -2 18 -12
~танн 14 -4 16 2 17 2 18 2
~тано 0 -4 9 2 13 2 15 2 17 2
~танц 18 3
~тані 6 -2 14 9 16 -2
~тар> 10 8 18 -3
~таре 11 7 15 3 17 -2 18 -2
~тарі 7 2
~таці 6 -2 7 -2 12 2 14 2 18 2
~таю> 17 2 18 4
~таюс 4 2 18 5
~тают 0 -3 6 2 13 2 14 -5 15 16 16 -2
~твет 6 -2 10 2 14 -3 17 3 18 4
~тво> 3 -5 6 -2 18 6
~тві> 15 3
~теж> 18 5
~теи> 6 6 12 4 16 -8 17 2
~тел> 11 13 18 -6
~теле 5 -2 6 2 12 3 14 -3 18 5
~теля 2 -4 6 4 14 13 18 -7
~телі 6 2 7 9 14 -4 18 -2
~темн 5 2 10 -2 18 7
~тепе 1 2 16 -3 18 4
~тепл 6 2 7 -3 9 2 11 3 14 4 18 -4
~тер> 4 2 9 -2 10 -2 18 2
~терм 12 2 16 -2 18 2
~тече 2 2 7 4 9 3 10 -2 13 3 18 -4
~тига 7 25 9 -3 14 -4 16 -2 18 -7
~тижд 7 -3 9 10 11 10 12 2 18 -9
~тии> 5 -2 12 7 18 -2
~тила 9 8 18 -2
~тина 0 8 4 6 6 -2 11 -2 14 -8 18 3
~тинс 15 3
~тири 7 -5 9 6 17 2
~тиру 0 15 1 -3 8 10 11 -9 14 -3 16 2 18 -6
~тирч 2 4
~тирі 0 -5 7 2 9 3 14 -3 15 4 18 5
~тиск 9 3
~тися 0 -3 5 4 6 -3 7 -4 9 2 14 3 16 -5 18 8
~тить 5 -2 6 3 12 8 13 6 14 -4 18 -5
~тка> 2 2 6 -6 10 4 14 15 16 -3 18 -4
~тки> 9 8 14 -2 16 3 18 -7
~тку> 9 -4 10 -2 14 12 16 2 18 -5
~тла> 0 16 1 4 11 -10 18 -6
~тлен 10 3
~тло> 2 -2 5 3 10 6 12 -2
~тня> 7 -2 9 10 11 -2 18 -2
~тніх 2 3 9 -2 11 -2 12 2 14 2
~тобу 0 3 11 -2 14 2 16 -3 18 4
~товп 2 3 6 -11 9 2 16 11
~тоді 14 -3 15 2 18 6
~ток> 6 3
~толо 18 3
~том> 18 6
~тома 10 2 18 3
~томо 5 -2 18 4
~тому 5 -2 6 5 9 -3 10 -2 12 4 14 -2 15 4
~тонн 14 2 16 -3 18 3
~тону 16 3
~топл 14 2
~тор> 10 -4 11 3 13 4
~тори 14 -2 16 3 18 3
~торі 7 -5 9 -3 18 9
~тось 3 -5 5 -2 12 4 16 -3 17 -2 18 14
~тояк 7 4 9 -2 11 3
~тоят 5 -3 10 2 13 2 18 5
~тоі> 0 3 6 -2 8 -2 14 -3 16 2 18 8
~тоіт 5 7 7 -3 9 3 14 15 16 -2 18 -14
~тра> 10 -2 14 -2 16 -2 18 8
~трав 9 2 16 4
~траш 10 6 18 2
~треб 10 2 14 29 16 -11 18 -8
~трет 8 2 9 5 14 -2 16 -2
~три> 2 4 9 -2 10 -3 18 5
~трив 7 2 9 -3 18 5
~трик 10 13 18 -6
~трим 6 8 8 6 14 -2 16 -3
~трот 5 -2 6 -2 7 -2 8 -2 14 10 16 -3 18 3
~трох 15 5 18 -2
~труб 0 3 4 -2 9 12 14 6 18 -9
~трум 2 2
~тряг 5 8 18 -5
~тріб 4 2 6 -2 11 -3 12 2 18 3
~тріс 9 18 12 2 16 -2 18 -9
~тріщ 2 -11 6 5 11 -2 15 13
~ттю> 13 2 17 2 18 2
~ття> 1 -3 7 -2 9 3 14 -2 16 14 18 -4
~ттєп 1 11 4 -2 18 -2
~туар 5 -2 6 -2 7 -2 8 -2 14 10 16 -3 18 3
~тука 5 5 14 -2 17 8 18 -4
~тут> 5 2 12 -3 16 -4 18 9
~тці> 11 4 16 2
~тчер 9 8 11 -2 12 4 18 -3
~тчик 10 2 15 4
~тькі 14 2
~тьом 10 3
~ться 2 7 4 3 5 -2 6 3 9 2 13 -2 14 4 15 4 16 -5 18 -15
~тягн 1 -2 5 11 12 -4 13 5 16 2 18 -6
~тяжк 10 -2 13 9
~тям> 1 -3 9 3 10 2 18 2
~тять 16 2
~тєпр 1 11 4 -2 18 -2
~тіи> 7 2 8 3 9 7 11 -3 18 -3
~тіин 0 2 10 2 12 2 18 -2
~тік> 7 4
~тіка 4 2 9 7 18 -3
~тіл> 5 -3 12 2 18 6
~тіло 2 2 10 2 14 -2 17 3 18 2
~тім> 6 2 7 -2 11 2 14 -3 16 -2 18 5
~тіна 6 10 9 -2 14 18 16 -4 17 -2 18 -9
~тіни 6 3 12 2 14 -10 16 17 18 -6
~уар> 14 4 16 -2
~уаро 6 -2 14 8 18 -2
~уарі 5 -3 7 -3 8 -2 9 2 10 2 13 2 14 2 16 -3 18 5
~уба> 9 4 18 -3
~уби> 0 2 1 21 4 -3 9 7 13 -2 14 2 15 -2 16 -2 17 -2 18 -14
~убу> 7 5 14 -2
~увал 3 8 7 -3 9 -7 13 2
~уват 7 -2 9 8 12 2 14 6 16 -6 18 -3
~увач 9 6 18 -2
~уває 7 2 9 -2
~увся 2 2 6 4 7 -2 9 -2 10 -2 14 -2 16 -2 17 -2 18 8
~уги> 9 -2 14 3 18 2
~угим 11 2 16 -2 18 6
~уде> 17 -2
~уден 2 -2 10 4
~удив 3 -5 6 -2 18 6
~удин 2 2 6 2 7 -3 9 3 12 3 14 -3 16 -2 17 -2 18 4
~удом 1 2
~уду> 8 -2 9 2 18 5
~удую 18 3
~удь> 18 7
~уже> 1 -3 5 9 6 -3 7 -5 12 -4 14 -6 17 4 18 6
~уите 5 -2 6 2 12 2 14 7
~укаю 4 3 9 -2 14 -3 15 2 17 8
~ула> 6 -2 9 17 10 -2 13 -2 16 -2
~уле> 1 3 4 -3 10 3 14 -2 18 3
~ули> 9 4 18 -3
~уло> 16 2
~ульг 15 2 16 -2 18 4
~ульк 6 4 16 -2
~ульт 7 -2 12 2 14 2 18 4
~уляє 1 4 2 -2 7 5 10 -2 14 10 16 -7 18 -3
~умив 9 2
~умом 2 2
~умін 13 2 14 -2 18 5
~унок 18 2
~уніт 7 5 9 4 18 -4
~упав 15 2 16 -2 18 4
~упил 14 3 16 -2
~упин 3 4 4 2 12 2 18 -2
~уран 16 2 18 2
~урул 6 4 16 -2
~уряд 3 -4 6 -2 7 2 14 2 18 6
~усе> 9 -2 12 2 18 3
~усим 5 2 18 2
~усмі 4 2 6 3 7 -2 14 -2 15 2
~устц 11 4 16 2
~уся> 7 2 9 -2 12 4 15 2 16 -2
~усід 1 9 3 2 6 -3 7 2 9 -3 14 -2 17 6
~ути> 8 4
~утня 7 -2 9 10 11 -2 18 -2
~уть> 0 8 3 -2 4 2 7 -5 9 22 10 -2 11 -6 14 -6 15 -2 17 -2
~ухні 0 3 7 2 10 -2 11 -2 13 2 15 -2 18 3
~ущан 10 2 15 3
~ущі> 6 -3 16 -3 18 9
~ують 3 -2 17 -2 18 11
~уємо 7 16 9 -4 16 -2 18 -4
~фаль 6 -3 14 8 18 -2
~фарб 6 2 14 16 16 -2 18 -7
~фаса 6 -9 14 4 16 12 18 -3
~фон> 2 -5 15 15 18 -2
~фонт 7 30 10 -3 14 -3 16 -2 18 -12
~фону 5 -2 6 2 12 3 14 -3 18 5
~форк 1 -10 13 13
~фото 6 2 7 3 8 -2 10 -3 15 -2 16 5 17 -2 18 6
~фта> 5 28 10 6 12 -14 14 -3 16 -2 17 -2 18 -8
~фті> 1 2 5 4 10 -4 12 7 18 -4
~хами 5 19 12 -2 18 -10
~хати 0 2 1 8 4 -5 5 -3 8 -2 14 -2 16 -5 18 6
~хаєт 4 3
~хвор 15 3
~хили 6 -3 14 16 18 -5
~хлоп 2 2 4 13 5 13 6 -7 9 -2 10 -3 14 -3 18 -5
~хмар 4 2 9 -2 10 -2 18 3
~хне> 0 4 9 3 13 -2 18 -2
~хнув 6 3 7 -2 14 -2 15 2
~хнул 1 2 18 -2
~хні> 0 3 7 2 10 -2 11 -2 13 2 15 -2 18 3
~ховк 11 -2 13 6
~хода 0 -2 7 4 9 -4 10 -2 12 3 16 13 18 -6
~ходи 6 -2 7 -7 9 9 10 4 12 6 14 -2 16 2 18 -4
~ходо 6 3 10 2 16 -2
~ходу 14 5 15 2 16 -4 18 5
~ходя 6 5 12 4 14 8 16 -2 18 -9
~ході 0 -3 6 2 14 -2 16 -4 18 8
~холо 9 4 11 3 13 5 14 -2 18 -3
~хоча 10 2 15 2
~хочу 7 -2 9 2 11 2 16 2
~хтар 10 8 18 -3
~хто> 9 -3 11 -2 12 -3 13 -2 14 -3 15 -2 16 2 18 13
~хтос 3 -5 5 -2 12 4 16 -3 17 -2 18 14
~хува 7 -3 9 -7 13 2 15 2 17 2 18 8
~хуно 18 2
~хідн 8 5 9 -2 14 2 16 -2 17 8 18 -4
~цегл 14 -3 16 5
~цює> 7 -2 10 3 12 4 13 4 14 -4 18 -2
~цяли 16 -2 18 3
~ців> 0 2 6 -2 14 -4 18 9
~ціни 0 -3 13 2 14 -3 18 9
~ція> 6 -2 12 2 14 2 15 -3 17 4
~ціі> 1 -12 9 2 18 16
~чав> 4 2 6 3 7 -2 14 -2 15 2
~чала 14 -4 18 7
~част 0 2 6 -5 9 -2 10 4 12 4 14 2 18 2
~чать 2 3 17 8 18 -4
~чека 12 -3 18 4
~чере 3 -2 4 -3 5 -2 6 2 7 2 9 7 10 -2 14 -2 18 3
~черу 16 2 18 2
~чив> 16 2
~чик> 4 15 6 -11 15 3 18 -2
~чики 9 3
~чику 14 -2 16 4
~чили 0 -2 9 8 14 -3 18 6
~чиль 0 -3 9 -3 10 2 18 3
~чиня 5 -3 6 -2 8 -3 9 -2 14 12 17 -2
~чита 8 3 15 -2 18 3
~чить 3 3 5 4 7 -4 9 2 10 -2 12 -2 14 7 15 -2 18 -6
~чка> 9 -2 10 6 13 4 14 2 18 -6
~чку> 5 2 10 -5 18 8
~чнии 14 2
~чні> 9 3 14 -2 16 2
~чого 10 2 15 2 18 4
~чоло 3 2
~чому 1 2 10 -2 14 -3 18 6
~чора 17 3 18 -2
~чорн 1 29 14 -6 16 -2 17 -2 18 -10
~чоі> 3 -3 9 3 11 11 18 -5
~чуєм 9 -2 14 3 18 2
~чір> 1 4 2 -2 7 4 8 2 14 -2 15 -2
~шано 14 -3 16 4 18 3
~швид 5 -3 6 -3 7 -2 8 -2 14 2 18 10
~шене 10 2 14 -2 17 2
~шенн 7 -2 9 3 18 4
~шина 13 9 18 -3
~шини 2 13 5 -3 6 -3 8 -2 9 -2 10 2 13 -6 15 -2 16 -2 17 5 18 2
~шипи 0 6
~шкан 0 2 12 4 14 -6 18 10
~шкод 6 -4 7 -2 9 9 14 8 18 -7
~школ 13 2 18 3
~шкір 6 3 7 -3 12 2 18 5
~шла> 6 2 7 2 9 -2 14 -2 18 3
~шлан 7 3 9 -3
~шмат 6 3 14 -3 16 3
~шно> 10 5 18 -2
~шов> 1 3 6 2 7 -3 10 7 11 3 13 -4 14 -5 16 -3 18 8
~шого 18 5
~шому 2 3 5 -4 9 -2 11 -2 12 3 14 2 18 2
~шост 5 7 6 -2 8 -2 14 -2 18 4
~штов 15 5 18 -2
~шува 9 6 18 -2
~шука 4 3 15 2 18 3
~шуть 14 -2 16 3 18 3
~щали 6 -2 10 2 14 -3 17 3 18 4
~щанн 10 2 15 3
~щаст 18 6
~щиро 14 4 16 -2
~щито 2 4 10 -2
~щить 2 -11 6 3 11 -2 15 17
~щодо 14 -2 16 3
~щомі 9 -2 14 3 18 2
~щоно 15 -2 17 8
~щось 1 15 9 -2 10 -5 11 -2 14 -2 16 8 18 -8
~ьгав 15 2 16 -2 18 4
~ька> 4 3 13 3 14 2 15 -3 16 -2 18 2
~ьки> 6 3 14 -5 15 5 16 -2
~ько> 9 7 14 -2 16 16 18 -11
~ьку> 2 6 5 -3 12 -10 16 -2 17 -2 18 13
~ьків 14 2
~ьмов 5 3 10 2 14 2 15 2 16 -2
~ьна> 9 -2 13 8 14 -2 18 5
~ьнии 5 -2 6 2 12 2 14 -3 18 5
~ьник 0 -2 9 -2 13 6
~ьно> 4 2
~ьног 6 -2 12 2 14 6 18 -3
~ьноі 2 16 13 -10 18 -2
~ьні> 13 6 18 -2
~ього 18 5
~ьому 9 4 10 2 11 -2 18 -2
~ьств 3 -5 6 -2 18 6
~ься> 2 7 4 3 5 -2 6 3 9 2 13 -2 14 4 15 4 16 -5 18 -15
~ьтац 6 -2 7 -2 12 2 14 2 18 2
~ювал 14 -6 16 23 18 -6
~юдеи 2 2 7 -3 11 -3 16 2 18 2
~юди> 6 3 10 -3 12 6 14 9 18 -6
~юдин 3 8 4 5 14 -2 16 -2 18 -4
~южа> 7 -3 9 5
~юся> 4 2 18 5
~ють> 0 -2 1 -2 2 -2 5 -3 6 -2 9 -3 11 -2 12 -2 15 -2 16 7 17 21 18 -9
~ютьс 6 -2 9 -2 10 -2 12 -2 14 6 15 10 16 -3 17 -2 18 2
~ючил 0 -2 9 9 14 -3 18 2
~ючит 14 15 18 -7
~юєть 11 7 12 2 18 -3
~яву> 0 3 6 -2 14 -2 18 5
~яжко 15 3
~яку> 7 3
~якую 5 -2 6 -2 10 -2 17 -2 18 15
~ялас 4 3 6 2 9 -2 13 2 14 -2 15 -2 16 -2 18 2
~яли> 7 -2 16 -2 18 13
~яма> 6 -3 14 14 18 -5
~ями> 14 2 16 9 17 2 18 -7
~янці 18 3
~ясне 1 3 4 -3 10 3 14 -2 18 3
~ясни 9 4 18 -2
~ятом 5 -2 6 6 9 -3 10 -2 12 2 14 -3 15 3 16 -2 18 3
~ять> 0 -3 1 15 5 -4 6 3 9 2 10 -2 11 -2 12 2 14 4 15 -3 18 -6
~ятьс 9 2 17 9 18 -5
~яць> 3 -3 7 -2 9 11 10 2 18 -4
~яця> 9 2 14 3
~яча> 7 2 9 4 18 -2
~ячні 9 3 14 -2 16 2
~ячоі 3 -3 9 3 11 11 18 -5
~яють 5 -3 6 -2 8 -2 13 2 14 -5 15 -2 16 7 18 10
~яяли 18 6
~яємо 1 5 2 -2 7 5 10 -2 16 2 18 -2
~яєть 4 2 6 -2 14 15 18 -8
~ємни 0 -4 9 5 14 -3 16 6 18 -2
~ємо> 1 3 2 -2 7 26 9 -4 10 -3 14 -2 15 -2 18 -6
~ємос 11 2 14 -2 18 4
~єпро 1 11 4 -2 18 -2
~єтьс 0 2 2 11 4 6 5 -2 6 5 7 2 10 3 11 2 13 -6 14 3 16 -3 17 -2 18 -19
~ібна 4 2 6 -2 7 -2 12 2 18 3
~ібра 0 -3 6 3 14 -2 18 3
~іває 13 2 14 -2 18 5
~івся 11 5 14 -4 18 8
~ігти 2 2 6 3 9 -2 10 -2 18 3
~ідал 10 -5 15 2 16 -2 18 9
~ідає 1 2 2 2 9 2 13 -2 14 -3 15 5 16 -2 18 2
~ідва 2 -2 14 10 15 -2 16 4 18 3
~ідві 11 5 14 -4 18 8
~ідда 5 -3 12 2 18 6
~іде> 9 2 12 4 14 -2
~ідем 14 2
~іди> 17 9 18 -2
~ідка 4 2 18 2
~ідки 1 3 3 2 16 -4 18 4
~ідкл 14 2 18 4
~ідкр 5 3 12 -2
~ідло 9 -3 14 10 16 2 18 -4
~ідни 8 4 14 -2
~ідно 9 3 14 4 18 -4
~ідні 8 2 9 -2 14 4 15 -2 16 -2 17 8
~ідпа 1 -3 6 -2 10 -2 13 3 14 6 16 3 18 -3
~ідпи 0 3 6 -2 14 -2 18 5
~ідпо 5 2 13 -2 16 -3 18 4
~ідпу 11 4 16 2
~ідра 7 18 9 -2 14 -2 18 -6
~ідсу 7 -2 9 13 11 -3 18 -2
~ідто 15 2 16 -2 18 4
~ідчи 10 -2 14 3 15 3 18 2
~ідь> 5 3 7 2 18 2
~іді> 10 2 15 2
~ідів 1 12 7 4 9 -3 14 -3 17 3 18 -8
~ідіз 2 -2 7 -3 8 9 18 -2
~іждж 5 -2 6 -3 12 14 14 2 18 -4
~ізат 6 -2 14 4 16 3 18 -2
~ізац 7 4 9 3 15 -2 16 -2 17 4 18 -2
~ізд> 8 10 10 2 14 3 16 -3 18 -3
~ізду 10 -2 14 4 16 -2 18 4
~ізді 2 -2 7 -3 8 2 14 11 16 4 18 -11
~ізко 3 2 14 -2 16 2 18 4
~ізни 0 3 11 -2 14 2 16 -3 18 4
~ізь> 0 -3 13 2 18 5
~іино 0 2 6 -3 7 2 9 -3 12 2 14 6 16 -2 18 -2
~іину 1 5 14 -2 18 4
~іись 4 3 6 2 13 2 14 -2 15 -2 16 -2 18 3
~ікає 4 2 9 7 18 -3
~ікна 1 10 4 9 14 -4 16 -2 18 -7
~ікно 0 -2 18 6
~іла> 0 4 4 -2 10 7 11 -2 14 -2 15 5 16 -2 18 -3
~ілас 1 4 13 -4 14 4 18 -2
~ілки 6 3 14 -7 16 8
~іло> 2 2 10 2 14 -2 16 -2 17 3 18 2
~ільн 5 -2 6 2 12 3 14 -4 18 11
~іля> 0 3 3 2 5 -2 9 -2 10 5 11 -2 12 -6 14 5 16 -5 18 5
~ілян 18 3
~ілі> 5 -2 18 4
~імен 4 2 18 5
~імкн 0 -2 11 5 14 -2 18 4
~імна 7 10 8 -3 9 -3 14 5 18 -2
~іна> 0 -3 5 -3 6 9 10 -2 14 14 15 -2 17 -2 18 -5
~інах 7 3 14 2
~іни> 6 2 9 -2 10 -2 14 3 15 -2 16 14 17 -2 18 -7
~інит 7 3 10 2 11 -2 12 3
~інка 4 4
~іння 13 2 18 3
~інов 6 2 11 -2 12 2 16 -2 18 3
~іншо 18 5
~іні> 5 16 12 -4 16 -2 18 -4
~іоск 14 -6 18 6
~ірва 6 3 7 2 8 4 9 -3 14 -6
~іржа 7 -6 9 10 18 -2
~ірка 1 -2 14 2 16 2
~ірою 6 3 7 -3 12 2 18 5
~іскр 2 7 13 2 15 -7
~ісля 6 -3 7 -9 9 3 14 12 16 3 18 3
~існу 9 18 12 2 16 -2 18 -9
~істо 9 -3 14 -2 16 6 18 6
~ість 1 20 7 -3 10 -3 14 -4 18 -7
~ісяц 3 -2 7 -2 9 11 10 2 14 2 18 -4
~ітаз 7 5 9 4 18 -4
~ітаю 17 2 18 4
~ітеи 6 6 16 -7 17 2 18 2
~ітер 4 2 9 -2 10 -2 18 2
~іти> 4 -2 5 2 9 2 12 -2 16 -6 17 2 18 10
~ітил 9 8 10 -2 18 -2
~ітла 1 5 18 -3
~ітле 10 3
~ітло 2 -2 5 2 9 -2 10 23 12 -3 14 -6 18 -5
~ітні 2 3 9 -2 11 -2 12 2 14 2
~іття 1 -3 16 17 18 -6
~іттє 1 11 4 -2 18 -2
~іть> 1 -5 5 15 7 -3 10 -3 11 -2 12 -5 14 6 15 11 16 14 17 -4 18 -17
~ітям 1 -2 10 2 18 2
~іфт> 5 -8 6 -2 9 -2 10 -2 12 38 14 -3 15 -2 16 -3 18 -9
~іфта 5 28 10 6 12 -14 14 -3 16 -2 17 -2 18 -8
~іфті 1 2 5 4 10 -4 12 7 18 -4
~іхат 4 -3 5 -3 8 -2 10 2 13 2 18 9
~іхну 4 2 6 3 7 -2 14 -2 15 2
~іхта 10 8 18 -3
~іхто 1 -2 9 -2 12 -3 14 -2 16 4 18 10
~іцял 16 -2 18 3
~ічил 0 -3 9 -3 10 2 18 3
~ічку 5 2 10 -5 18 8
~ічог 10 2 15 2 18 4
~іше> 7 3 9 -3 16 -2 18 4
~ішен 10 2 14 -2 17 2
~ішла 6 2
~ішов 1 4 6 2 7 -3 10 -2 11 4 13 -4 14 -4 16 -2 18 10
~ішув 9 6 18 -2
~іщит 2 -11 6 3 11 -2 15 14
`;
