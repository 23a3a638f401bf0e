// Answers queries with chDB, which is ClickHouse as a library. The argument is a JSON file with the SQL for each
// result's file. A query that fails leaves its error there.
const fs = require('node:fs');
const { Session } = require(`${process.env.MOLDAU_CHDB}/chdb`);

const session = new Session();
// ClickHouse has one type for texts and bytes.
session.query('set output_format_arrow_string_as_string = 0');
// A query would otherwise fail at a date before 1900 or after 2300-01-01.
session.query("set date_time_overflow_behavior = 'saturate'");
for (const [result, sql] of Object.entries(JSON.parse(fs.readFileSync(process.argv[2], 'utf8')))) {
  try {
    session.query(`insert into function file('${result}', Arrow) ${sql}`);
  } catch (error) {
    fs.writeFileSync(`${result}.error`, error.message);
  }
}
session.close();
