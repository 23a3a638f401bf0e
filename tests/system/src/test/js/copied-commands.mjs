// Presses each form's button on one cluster, runs the form's command on its twin, and compares the two:
// node copied-commands.mjs CONSOLE CHROMIUM BROKER TWIN_CONSOLE TWIN_BROKER MIRROR_SOURCE TERMINAL PARTS
import assert from 'node:assert/strict'
import { execSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'
import { chromium } from 'playwright-core'

const [address, executablePath, broker, twinAddress, twinBroker, source, terminal, parts] = process.argv.slice(2)
const PATIENCE_MS = 60_000
const browser = await chromium.launch({
  executablePath,
  args: ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-sync']
})
const wrong = []
const pastedLines = []

async function ask (path, body) {
  const response = await fetch(`${terminal}/${path}`, { method: 'POST', body })
  const text = await response.text()
  assert.ok(response.ok, text)
  return text
}

async function cluster (pages, bootstrap) {
  const page = await browser.newPage({ permissions: ['clipboard-read', 'clipboard-write'], reducedMotion: 'reduce' })
  page.setDefaultTimeout(PATIENCE_MS)
  page.on('pageerror', error => wrong.push(String(error)))
  const dialog = page.locator('dialog')
  return {
    page,
    dialog,
    open: path => page.goto(`${pages}/${path}`),
    run: line => ask('run', `${line} --bootstrap-server ${bootstrap}`),
    api: async path => (await fetch(`${pages}/api/${path}`)).json(),
    press: name => page.getByRole('button', { name, exact: true }).first().click(),
    row: key => page.locator(`[data-key=${JSON.stringify(key)}]`).click(),
    fill: (label, text) => dialog.getByLabel(label, { exact: true }).fill(text),
    choose: (label, option) => dialog.getByLabel(label, { exact: true }).selectOption(option),
    async copy (button) {
      await page.evaluate(() => navigator.clipboard.writeText(''))
      await button.click()
      return eventually(() => page.evaluate(() => navigator.clipboard.readText()), assert.ok)
    }
  }
}
const twins = [await cluster(address, broker), await cluster(twinAddress, twinBroker)]
const [pressed, pasted] = twins

async function eventually (look, check) {
  for (const deadline = Date.now() + PATIENCE_MS; ; await pause(200)) {
    try {
      const found = await look()
      check(found)
      return found
    } catch (fault) {
      if (Date.now() > deadline) throw fault
    }
  }
}

async function prepare (...lines) {
  for (const line of lines) {
    for (const each of twins) await each.run(line)
    await ask('settle')
  }
}

async function paste (line) {
  pastedLines.push(line)
  const output = await ask('run', line)
  await ask('settle')
  return output
}

async function attempt (name, steps) {
  try {
    await steps()
  } catch (fault) {
    wrong.push(`${name}: ${fault.message}\n${pastedLines.at(-1)}\n${await pressed.dialog.allInnerTexts()}`)
  }
}

/** `state` is a command or a function that shows what the form changes. It must come to match `expected` on both. */
const compare = (path, fillIn, state, expected, afterPress = () => {}) => attempt(`${path} ${expected}`, async () => {
  const look = it => typeof state === 'string' ? it.run(state) : state(it)
  assert.doesNotMatch(await look(pressed).catch(() => 'not there'), expected, 'the form has nothing to change')
  const mainButton = it => it.dialog.locator('.row > .btn:last-child:enabled')
  await Promise.all(twins.map(async it => {
    await it.open(path)
    await fillIn(it)
    await mainButton(it).waitFor()
  }))
  if (process.env.SCREENSHOTS) await pressed.page.screenshot({ path: `${process.env.SCREENSHOTS}/form-${parts[0]}-${pastedLines.length}.png` })
  const line = await pasted.copy(pasted.dialog.getByRole('button', { name: /^Copy/ }))
  await mainButton(pressed).click()
  await afterPress()
  await pressed.dialog.waitFor({ state: 'detached' })
  await paste(line.replace(' --dry-run', ''))
  await eventually(() => Promise.all(twins.map(look)), ([byButton, byCommand]) => {
    assert.match(byButton, expected)
    assert.equal(byCommand, byButton)
  })
})

const jsonLines = text => text.trim().split('\n').map(each => JSON.parse(each))
const schema = (...names) =>
  JSON.stringify({ type: 'record', name: 'Order', fields: names.map(name => ({ name, type: 'long', default: 0 })) })

async function suggestions (path) {
  await pasted.open(path)
  await pasted.page.locator('.cmd').first().waitFor()
  return pasted.page.locator('.cmd code').allTextContents()
}

/** These commands have no button. Both clusters run them, to stay equal. */
async function follow (line) {
  await ask('run', line.replace(twinBroker, broker))
  return paste(line)
}

async function emptyPages () {
  const [home, topics, missing, groups] =
    [await suggestions('home'), await suggestions('topics'), await suggestions('messages?topic=clicks'), await suggestions('groups')]
  for (const create of [...topics, ...missing]) {
    await follow(create)
    await prepare('moldau topic delete clicks')
  }
  const [create, write, read, typeIn] = home
  await follow(create)
  for (const each of [...await suggestions('messages?topic=clicks'), write, typeIn]) await follow(each)
  assert.equal(await follow(`${read} --exit`), 'hello\nhello\ny\n')
  await follow(`${groups[0]} --exit`)
  assert.match(await pasted.run('moldau groups'), /first-group/)
  await follow((await suggestions('quotas'))[0])
  assert.match(await pasted.run('kafka-configs.sh --describe --entity-type clients'), /producer_byte_rate/)
  writeFileSync(new URL('order.avsc', import.meta.url), schema('total'))
  writeFileSync(new URL('next.avsc', import.meta.url), schema('total', 'tax'))
  assert.match(await follow((await suggestions('registry'))[0]), /version 1/)
  const [check, add] = await suggestions('registry?subject=orders-value')
  assert.match(await follow(check), /^compatible/)
  assert.match(await follow(add), /version 2/)
}

async function topics () {
  const described = async it => (await it.run('kafka-topics.sh --describe --topic orders')).match(/PartitionCount.*/)[0]
  await compare('topics?new=1', async it => {
    await it.fill('Name', 'orders')
    await it.fill('Partitions', '2')
    await it.choose('Retention', 'For ever')
  }, described, /PartitionCount: 2.*retention.ms=-1/)
  await compare('messages?topic=orders&tab=partitions', it => it.press('Add partitions…'), described, /PartitionCount: 3/)
  await compare('messages?topic=orders&tab=settings', async it => {
    await it.row('cleanup.policy')
    await it.choose('Value', 'compact,delete')
  }, described, /cleanup.policy=compact,delete/)
  await compare('messages?topic=orders&tab=settings', async it => {
    await it.row('cleanup.policy')
    await it.dialog.getByRole('checkbox').check()
  }, described, /^(?!.*cleanup.policy)/)
  await prepare('kafka-configs.sh --alter --entity-type brokers --entity-default --add-config moldau.topic.undelete.hours=1,moldau.topic.undelete.min.free.percent=0',
    'moldau topic delete clicks')
  await compare('recovery', it => it.press('Undelete…'), 'moldau consume clicks --from-beginning --exit', /hello/)
}

async function records () {
  const stored = async it => (await it.run("moldau consume orders --from-beginning --exit --decode -f '%p %o %k %h %v;'"))
    .split(';').sort().join()
  await compare('messages?topic=orders&send=1', async it => {
    await it.fill('Key', '-k $HOME')
    await it.fill('Value', "it's `č`\\n\n%s\n")
    await it.choose('Value as', 'plain text')
    await it.fill('Headers', 'a=b=c, 7=')
  }, stored, /-k \$HOME.*it's `č`\\n\n%s\n/)
  await compare('messages?topic=orders&send=1', async it => {
    await it.fill('Key', 'ann')
    await it.fill('Value', '{"total": 9007199254740993}')
  }, stored, /ann.*"total":9007199254740993/)
  await pasted.open('messages?topic=orders&where=key = "ann"')
  const copied = name => pasted.copy(pasted.page.locator('#drawer footer').getByText(name, { exact: true }))
  assert.equal(await paste(await copied('moldau')), '{"total":9007199254740993,"tax":0}\n')
}

async function schemas () {
  await compare('registry?subject=orders-value', async it => {
    await it.press('New version…')
    await it.dialog.getByText('This is version 2').waitFor()
    await it.fill('Schema', schema('total').replace('"long","default":0', '"string"'))
    await it.dialog.getByText('Not compatible.').waitFor()
    assert.ok(await it.dialog.getByRole('button', { name: 'Register' }).isDisabled())
    await it.fill('Schema', schema('total', 'tax', 'tip'))
    await it.dialog.getByText('Compatible.', { exact: true }).waitFor()
  }, 'moldau schema get orders-value --version 3', /tip/)
  await compare('registry', async it => {
    await it.press('Add a subject…')
    await it.fill('Subject', '-baskets')
    await it.fill('Schema', '{"type": "array", "items": "Order"}')
    await it.fill('References', 'Order=orders-value@2')
  }, async it => (await it.run('moldau schema ls -o json')).replace(/"ts":\d+/g, ''), /-baskets.*"version":2/)
}

async function groups () {
  const lines = Array.from({ length: 10 }, (_, i) => `'${Date.UTC(2020, 0, i + 1)} x'`).join(' ')
  await prepare('moldau topic create bills refunds -p 2 -c retention.ms=-1',
    ...['bills -p 0', 'bills -p 1', 'refunds -p 0'].map(to => `printf '%s\\n' ${lines} | moldau produce ${to} -f '%d %v\\n'`),
    'moldau group reset "ann\'s group" -t bills --to 3', 'moldau group reset "ann\'s group" -t refunds -p 0 --to 3')
  const offsets = async it => jsonLines(await it.run('moldau group describe "ann\'s group" -o json'))
    .map(each => each.current).filter(each => each >= 0).join()
  const page = "groups?group=ann's group"
  const reset = (scope, way, text, expected) => compare(page, async it => {
    await it.press('Reset offsets…')
    await it.choose('Partitions to reset', { label: scope })
    await it.press(way)
    if (text) await it.dialog.getByRole('textbox').fill(text)
  }, offsets, expected)
  await reset('All partitions', 'By records', '-1', /^2,2,2$/)
  await reset('refunds, all partitions', 'By records', '+3', /^2,2,5$/)
  await reset('bills, partition 1', 'Offset', '7', /^2,7,5$/)
  await reset('bills, all partitions', 'Time', '2020-01-04 12:00', /^4,4,5$/)
  await reset('bills, partition 0', 'End', '', /^10,4,5$/)
  await reset('All partitions', 'Beginning', '', /^0,0,0$/)
  await compare('messages?topic=bills&partition=1&offset=2', async it => {
    await it.press('Skip…')
    await it.choose('Group', "ann's group")
    await it.dialog.getByText('also skips up to 2 earlier records').waitFor()
  }, offsets, /^0,3,0$/)
  await compare("group-settings?group=ann's group", async it => {
    await it.row('consumer.session.timeout.ms')
    await it.fill('Value', '50 s')
  }, 'kafka-configs.sh --describe --entity-type groups --entity-name "ann\'s group"', /timeout.ms=50000/)
  await compare(page, it => it.press('Delete…'), 'kafka-consumer-groups.sh --list', /^(?!.*ann)/s)
}

async function access () {
  await prepare("kafka-configs.sh --alter --entity-type users --entity-name 'bo b' --add-config 'SCRAM-SHA-256=[password=a]'",
    "moldau acl grant 'bo b' read topic 'sales*' --host 10.0.0.1", "moldau acl grant 'bo b' read topic sales")
  const acls = async it => (await it.api('access')).rules
    .map(each => `${each.principal} ${each.permission} ${each.operation} ${each.pattern} ${each.name} ${each.host}`).sort().join('\n')
  const grant = (name, more, expected) => compare('access', async it => {
    await it.press('Add ACL')
    await it.fill('Principal', 'bo b')
    await it.fill('Name', name)
    await more(it)
  }, acls, expected)
  await grant('sales*', it => it.dialog.getByLabel('write').check(), /allow write prefixed sales \*/)
  await grant('-x', it => it.choose('Permission', 'deny'), /deny read literal -x/)
  await compare('access', it => it.page.getByText('may read, write').click(), acls, /^(?!.*prefixed sales \*)/s)
  await compare('access', it => it.press('Remove…'), 'moldau user ls', /^(?!.*bo b)/s)
  const quotas = 'kafka-configs.sh --describe --entity-type users --entity-type clients'
  await compare('quotas', async it => {
    await it.press('Add quota')
    await it.choose('For', 'user client-id')
    await it.fill('Client id', 'web shop')
    await it.fill('Produce', '2 MiB')
    await it.fill('Request time', '12.5')
  }, quotas, /web shop.*producer_byte_rate=2097152/)
  await compare('quotas', async it => {
    await it.page.getByText('web shop').click()
    await it.fill('Produce', '')
  }, quotas, /^(?!.*producer_byte_rate)/s)
}

async function transactions () {
  await prepare('moldau topic create held hung -p 1')
  await ask('open-transactions')
  await prepare('moldau acl grant ANONYMOUS all transactional-id hidden --deny',
    'echo later | moldau produce held', 'echo later | moldau produce hung')
  for (const topic of ['held', 'hung']) {
    await compare('cluster', it => it.page.locator('#transactions .lv', { hasText: topic }).getByText('Abort…').click(),
      `moldau consume ${topic} --from-beginning --exit --committed`, /^later\n$/)
  }
  await prepare('echo last | moldau produce held', 'moldau group reset at-marker -t held --to 2')
  await pasted.open('groups?group=at-marker')
  await pasted.row('next held 0')
  await pasted.page.getByText('partition 0, offset 3').waitFor()
  await pasted.open('messages?topic=held&partition=0&offset=0')
  const kcat = await pasted.copy(pasted.page.getByRole('button', { name: 'kcat' }))
  const hasKcat = execSync('command -v kcat || true').length > 0
  if (hasKcat) assert.equal(String(execSync(kcat, { timeout: PATIENCE_MS })), 'open\n', 'an aborted record')
}

/** ConnectRestartTest has real workers. Here the script reports the restart in their place. */
async function connectors () {
  const status = state =>
    `echo '{"state":"${state}","worker_id":"w:8083"}' | moldau produce connect-status -k 'status-connector-a sink'`
  await prepare('moldau topic create connect-status connect-configs -p 1', status('FAILED'),
    "echo {} | moldau produce connect-configs -k 'connector-a sink'")
  const requests = "moldau consume connect-configs --from-beginning --exit -f '%k %v\\n'"
  await compare('connectors', it => it.press('Restart…'), requests, /restart-connector-a sink .*"only-failed":true/, async () => {
    await eventually(() => pressed.run(requests), found => assert.match(found, /restart/))
    await pressed.run(status('RESTARTING'))
  })
}

async function replays () {
  const letter = (job, group) => `echo '{"job":${job}}' | moldau produce dlq.jobs -k ${job} -H trace=1 ` +
    ['topic=jobs', 'partition=0', `offset=${job}`, `group=${group}`].map(each => `-H __dlq.errors.${each}`).join(' ')
  await prepare('moldau topic create jobs dlq.jobs -p 1', ...[1, 2, 3, 4].map(job => letter(job, job === 4 ? 'workers' : 'others')),
    'kafka-configs.sh --alter --entity-type topics --entity-name dlq.jobs --add-config errors.deadletterqueue.group.enable=true',
    'kafka-configs.sh --alter --entity-type groups --entity-name workers --add-config errors.deadletterqueue.topic.name=dlq.jobs',
    'echo first | moldau produce jobs -k 0', 'moldau consume jobs --share workers --from-beginning -n 1')
  const keys = 'moldau consume jobs --from-beginning --exit -f %k'
  await compare('messages?topic=dlq.jobs&offset=1', it => it.press('Send again…'), keys, /^02$/)
  await compare('messages?topic=dlq.jobs&where=job < 3', it => it.press('Send matches again…'), keys, /^021$/)
  await compare('groups?group=workers', it => it.press('Send dead letters back…'), keys, /^0214$/)
  await compare('messages?topic=dlq.jobs', it => it.press('Send dead letters back…'), keys, /^02143$/)
}

async function brokers () {
  for (const [scope, entity] of [['brokers', '--entity-default'], ['broker', '--entity-name 2']]) {
    await compare('cluster?broker=2&q=message.max.bytes', async it => {
      await it.row('message.max.bytes')
      await it.fill('Value', scope === 'broker' ? '3 MB' : '2 MB')
      await it.choose('Applies to', scope)
    }, `kafka-configs.sh --describe --entity-type brokers ${entity}`, scope === 'broker' ? /bytes=3000000/ : /bytes=2000000/)
  }
  const replicas = async it => [...new Set((await it.run('kafka-topics.sh --describe')).match(/(?<=Replicas: )[\d,]+/g)
    .map(each => each.split(',').sort().join('+')))].sort().join() + await it.run('kafka-reassign-partitions.sh --list')
  await prepare('kafka-topics.sh --create --topic spread --replica-assignment 1,2')
  await compare('cluster', async it => {
    await it.press('Drain…')
    await it.choose('Broker', '2')
  }, replicas, /^1(,1\+2)?No /)
  await compare('cluster', async it => {
    await it.press('Balance…')
    await it.choose('Replicas', '2')
  }, replicas, /^1\+2No /)
  const plan = new URL('plan.json', import.meta.url).pathname
  writeFileSync(plan, JSON.stringify({ version: 1, partitions: [{ topic: 'misled', partition: 0, replicas: [2, 1] }] }))
  await prepare('kafka-topics.sh --create --topic misled --replica-assignment 1:2',
    `kafka-reassign-partitions.sh --execute --additional --reassignment-json-file ${plan}`)
  await compare('cluster', it => it.press('Elect leaders…'),
    async it => (await it.run('kafka-topics.sh --describe --topic misled')).match(/Leader: \d/)[0], /Leader: 2/)
}

async function mirrors () {
  for (const [name, steps] of Object.entries({
    lost: [['pause', /paused/], ['resume', /running/], ['failover', /promoted/]],
    moved: [['promote', /promoted/]]
  })) {
    await ask('run', `moldau topic create ${name} -b ${source}`)
    await ask('run', `echo one | moldau produce ${name} -b ${source}`)
    await prepare(`moldau mirror create ${name} --from ${source} --topics ${name}`)
    const phase = async it => (await it.api('mirrors')).mirrors.find(each => each.name === name).phase
    for (const [action, expected] of steps) await compare('cluster', it => it.row(`${action} ${name}`), phase, expected)
  }
}

const all = { emptyPages, topics, records, schemas, groups, access, transactions, connectors, replays, brokers, mirrors }
for (const part of parts.split(' ')) await attempt(part, all[part])
writeFileSync(new URL('pasted.txt', import.meta.url), pastedLines.join('\n'))
await browser.close()
assert.ok(!wrong.length, wrong.join('\n'))
